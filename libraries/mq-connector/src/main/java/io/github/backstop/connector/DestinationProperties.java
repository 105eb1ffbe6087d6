// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.common.property.AllowedValues;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyTable;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The properties of queues and topics, named as in IBM's resource adapter. Loading this class loads none of IBM's. */
public final class DestinationProperties {
    public static final PropertyDefinition<String> BASE_QUEUE_NAME = PropertyDefinition
            .of("baseQueueName", String.class, "", "Name of the IBM MQ queue. Required.")
            .withAllowed(AllowedValues.blankOr(AllowedValues.objectName(48)));

    public static final PropertyDefinition<String> BASE_QUEUE_MANAGER_NAME = PropertyDefinition
            .of("baseQueueManagerName", String.class, "", "Queue manager to send to. If blank, the connected one.")
            .withAllowed(AllowedValues.blankOr(AllowedValues.objectName(48)));

    public static final PropertyDefinition<String> BASE_TOPIC_NAME = PropertyDefinition
            .of("baseTopicName", String.class, "", "Topic string. Required.");

    public static final PropertyDefinition<String> DESTINATION_NAME = PropertyDefinition
            .of("destinationName", String.class, "", "Used when baseQueueName or baseTopicName is blank. Servers set "
                    + "it from @JMSDestinationDefinition.");

    private static final Map<String, Integer> AS_DEFINED = Map.of("DESTINATION", -1, "QUEUE", -1, "TOPIC", -1,
            "DISABLED", 0, "ENABLED", 1);

    private static final List<ClientProperty> CONVERSION_OPTIONS = List.of(
            ClientProperty.choice("receiveConversion", WMQConstants.WMQ_RECEIVE_CONVERSION, "CLIENT_MSG",
                    "Whether the client or the queue manager converts received messages.",
                    Map.of("CLIENT_MSG", WMQConstants.WMQ_RECEIVE_CONVERSION_CLIENT_MSG,
                            "QMGR", WMQConstants.WMQ_RECEIVE_CONVERSION_QMGR)),
            ClientProperty.number("receiveCCSID", WMQConstants.WMQ_RECEIVE_CCSID, 0, Integer.MAX_VALUE,
                    "Character set that receiveConversion=QMGR converts to. If not set, UTF-8; 0 selects the JVM's."));

    static final List<ClientProperty> OPTIONS = Stream.concat(Stream.of(
            ClientProperty.choice("targetClient", WMQConstants.WMQ_TARGET_CLIENT, "JMS",
                    "MQ (or 1) sends messages without the MQRFH2 header, for programs that do not use JMS.",
                    Map.of("JMS", WMQConstants.WMQ_TARGET_DEST_JMS, "MQ", WMQConstants.WMQ_TARGET_DEST_MQ,
                            "0", WMQConstants.WMQ_TARGET_DEST_JMS, "1", WMQConstants.WMQ_TARGET_DEST_MQ)),
            ClientProperty.number("CCSID", WMQConstants.WMQ_CCSID, 1208, 65535, "Character set of sent text."),
            ClientProperty.parsed("encoding", WMQConstants.WMQ_ENCODING, "NATIVE",
                    "Encoding of sent integers, decimals and floats: normal (N), reversed (R) or z/OS floats (3).",
                    "NATIVE, three letters such as RRR or NN3, or an MQ encoding number",
                    DestinationProperties::encoding),
            ClientProperty.choice("persistence", WMQConstants.WMQ_PERSISTENCE, "APP",
                    "Persistence of sent messages: as the application sets it (APP), as the queue defines it (QDEF), "
                            + "persistent (PERS), non-persistent (NON), or by NPMCLASS(HIGH).",
                    Map.of("APP", WMQConstants.WMQ_PER_APP, "QDEF", WMQConstants.WMQ_PER_QDEF,
                            "PERS", WMQConstants.WMQ_PER_PER, "NON", WMQConstants.WMQ_PER_NON,
                            "HIGH", WMQConstants.WMQ_PER_NPHIGH)),
            ClientProperty.parsed("priority", WMQConstants.WMQ_PRIORITY, "APP",
                    "Priority of sent messages. APP leaves it to the application, QDEF to the queue.",
                    "APP or QDEF or 0 to 9", text -> text.matches("\\d") ? Integer.valueOf(text)
                            : Map.of("APP", WMQConstants.WMQ_PRI_APP, "QDEF", WMQConstants.WMQ_PRI_QDEF).get(text)),
            ClientProperty.parsed("expiry", WMQConstants.WMQ_EXPIRY, "APP",
                    "Lifetime of sent messages. APP leaves it to the application.", "APP or UNLIM or milliseconds",
                    text -> text.matches("\\d{1,11}") ? Long.valueOf(text)
                            : Map.of("APP", (long) WMQConstants.WMQ_EXP_APP, "UNLIM", 0L).get(text)),
            ConnectionProperties.FAIL_IF_QUIESCE,
            ClientProperty.choice("putAsyncAllowed", WMQConstants.WMQ_PUT_ASYNC_ALLOWED, "DESTINATION",
                    "Whether a send may return before the queue manager has answered.", AS_DEFINED),
            ClientProperty.choice("readAheadAllowed", WMQConstants.WMQ_READ_AHEAD_ALLOWED, "DESTINATION",
                    "Whether an application's consumers may prefetch non-persistent messages. Ports do not use it.",
                    AS_DEFINED),
            ClientProperty.choice("readAheadClosePolicy", WMQConstants.WMQ_READ_AHEAD_CLOSE_POLICY, "ALL",
                    "Which prefetched messages are delivered before a consumer closes.",
                    Map.of("ALL", WMQConstants.WMQ_READ_AHEAD_DELIVERALL,
                            "CURRENT", WMQConstants.WMQ_READ_AHEAD_DELIVERCURRENT))),
            CONVERSION_OPTIONS.stream()).toList();

    static final List<ClientProperty> BROKER_OPTIONS = List.of(
            ClientProperty.text("brokerPubQueue", WMQConstants.WMQ_BROKER_PUBQ, "Stream to publish on."),
            ClientProperty.text("brokerPubQueueManager", WMQConstants.WMQ_BROKER_PUBQ_QMGR,
                    "Queue manager that owns the stream."),
            ClientProperty.text("brokerDurSubQueue", WMQConstants.WMQ_BROKER_DUR_SUBQ,
                    "Queue of durable subscribers. IBM's client uses it in migration mode only."),
            ClientProperty.text("brokerCCDurSubQueue", WMQConstants.WMQ_BROKER_CC_DUR_SUBQ,
                    "Queue of durable connection consumers. IBM's client uses it in migration mode only."),
            ClientProperty.choice("brokerVersion", WMQConstants.WMQ_BROKER_VERSION, null,
                    "Version of the publish/subscribe broker.",
                    Map.of("1", WMQConstants.WMQ_BROKER_V1, "2", WMQConstants.WMQ_BROKER_V2,
                            "V1", WMQConstants.WMQ_BROKER_V1, "V2", WMQConstants.WMQ_BROKER_V2)));

    /** Also available on an activation specification. */
    public static final PropertyTable CONVERSION = ClientProperty.table(CONVERSION_OPTIONS);

    public static final PropertyTable COMMON = ClientProperty.table(OPTIONS)
            .and(PropertyTable.of(ConnectionProperties.ARBITRARY_PROPERTIES, DESTINATION_NAME));

    public static final PropertyTable QUEUE = PropertyTable.of(BASE_QUEUE_NAME, BASE_QUEUE_MANAGER_NAME).and(COMMON);

    public static final PropertyTable TOPIC = PropertyTable.of(BASE_TOPIC_NAME).and(COMMON)
            .and(ClientProperty.table(BROKER_OPTIONS));

    private DestinationProperties() { }

    private static Integer encoding(String text) {
        if (text.equals("NATIVE")) {
            return WMQConstants.WMQ_ENCODING_NATIVE;
        }
        // one hexadecimal digit each for floats, decimals and integers: 1 is normal, 2 reversed, 3 z/OS
        String digits = text.matches("\\d{3}") ? Integer.toHexString(Integer.parseInt(text))
                : new StringBuilder(text.replace('N', '1').replace('R', '2')).reverse().toString();
        return digits.matches("[123][12][12]") ? Integer.valueOf(digits, 16) : null;
    }
}
