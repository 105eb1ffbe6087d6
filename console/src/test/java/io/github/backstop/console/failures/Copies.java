// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQTopic;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.formats.RulesAndFormattingHeader2;
import io.github.backstop.formats.StructureOutput;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.GregorianCalendar;
import java.util.List;

/** Makes subscriptions, and the copies of a message that a topic or a streaming queue would. */
record Copies(Sender sender) {

    /** @param format of a text message, or empty for a bytes message */
    static MQMessage jms(String fields, String format, byte[] body) {
        StructureOutput out = StructureOutput.create(ByteOrder.BIG_ENDIAN, StandardCharsets.UTF_8);
        new RulesAndFormattingHeader2(273, 1208, format, 0, 1208, List.of("<mcd><Msd>"
                + (format.isEmpty() ? "jms_bytes" : "jms_text") + "</Msd></mcd>", "<jms>" + fields + "</jms>"))
                .write(out);
        return Sender.message("MQHRF2", 1208, out.bytes(body).toByteArray());
    }

    static byte[] id(String text) {
        return Arrays.copyOf(text.getBytes(StandardCharsets.US_ASCII), CMQC.MQ_MSG_ID_LENGTH);
    }

    /** The copies with one number share a put time, and an id such as a queue manager makes. */
    void put(String queue, MQMessage message, int number) throws MQException {
        message.putDateTime = GregorianCalendar.from(ZonedDateTime.parse("2020-01-01T08:00:00Z").plusSeconds(number));
        message.messageId = id("AMQ QM2 " + number);
        putUnchanged(queue, message);
    }

    void putUnchanged(String queue, MQMessage message) throws MQException {
        MQQueue opened = sender.connection().accessQueue(queue, CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_ALL_CONTEXT);
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = CMQC.MQPMO_SET_ALL_CONTEXT | CMQC.MQPMO_NO_SYNCPOINT;
        opened.put(message, options);
        opened.close();
    }

    /** Takes the first message with its MQRFH2. */
    MQMessage take(String queue) throws MQException {
        MQQueue opened = sender.connection().accessQueue(queue, CMQC.MQOO_INPUT_SHARED);
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = CMQC.MQGMO_PROPERTIES_FORCE_MQRFH2 | CMQC.MQGMO_NO_SYNCPOINT;
        MQMessage message = new MQMessage();
        opened.get(message, options);
        opened.close();
        return message;
    }

    /** Opens the durable subscription of a JMS client that has this text as its id and as the subscription's name. */
    MQTopic hold(String topic, String name) throws MQException {
        return sender.connection().accessTopic(topic, "", CMQC.MQSO_CREATE | CMQC.MQSO_RESUME | CMQC.MQSO_DURABLE
                | CMQC.MQSO_MANAGED, null, "JMS:QM1:" + name + ":" + name);
    }

    /** Creates such a subscription, and returns its queue. */
    String subscribe(String topic, String name) throws MQException {
        MQTopic held = hold(topic, name);
        String queue = held.getAttributeString(CMQC.MQCA_Q_NAME, CMQC.MQ_Q_NAME_LENGTH).strip();
        held.close();
        return queue;
    }
}
