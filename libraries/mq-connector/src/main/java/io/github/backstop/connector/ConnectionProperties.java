// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.common.property.AllowedValues;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyTable;
import java.net.MalformedURLException;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The properties of a connection, named as in IBM's resource adapter. Loading this class loads none of IBM's. */
public final class ConnectionProperties {
    public static final PropertyDefinition<String> HOST_NAME = PropertyDefinition
            .of("hostName", String.class, "localhost", "Host name or IP address of the queue manager.");

    public static final PropertyDefinition<Integer> PORT = PropertyDefinition
            .of("port", Integer.class, 1414, "TCP port of the queue manager's listener.")
            .withAllowed(AllowedValues.range(1, 65535));

    public static final PropertyDefinition<String> CHANNEL = PropertyDefinition
            .of("channel", String.class, "SYSTEM.DEF.SVRCONN", "Server-connection channel.")
            .withAllowed(AllowedValues.objectName(20));

    public static final PropertyDefinition<String> QUEUE_MANAGER = PropertyDefinition
            .of("queueManager", String.class, "", "Name of the queue manager. If blank, any queue manager at the "
                    + "address is accepted.")
            .withAllowed(new AllowedValues<>(text -> text.matches("(\\*|[A-Za-z0-9._/%])?[A-Za-z0-9._/%]{0,47}"),
                    "up to 48 characters of A-Z a-z 0-9 . _ / %, with a leading * for a queue manager group"));

    public static final PropertyDefinition<String> CONNECTION_NAME_LIST = PropertyDefinition
            .of("connectionNameList", String.class, "", "Addresses to try, in order. The one that worked last is "
                    + "tried first.")
            .withAllowed(new AllowedValues<>(text -> text.isBlank() || ConnectionName.isList(text),
                    "host or host(port), several separated by commas"))
            .withInteraction("Overrides hostName and port.");

    public static final PropertyDefinition<String> CCDT_URL = PropertyDefinition
            .of("ccdtURL", String.class, "", "URL of a client channel definition table (CCDT), which supplies the "
                    + "address, channel, cipher, peer name, exits and compression.")
            .withAllowed(new AllowedValues<>(text -> text.isBlank() || isTableUrl(text),
                    "blank, or a URL with file:, http:, https: or ftp:"))
            .withInteraction("Overrides hostName, port, channel and connectionNameList, and requires queueManager. The "
                    + "table is read for each connection.");

    public static final PropertyDefinition<Integer> ADDRESS_TIMEOUT = PropertyDefinition
            .of("addressTimeout", Integer.class, 15, "How long one address of connectionNameList or of a JSON channel "
                    + "table may take to connect. After that the next is tried, and this one goes to the end.")
            .withAllowed(AllowedValues.range(1, 3600)).withUnit("seconds")
            .withInteraction("Applies to hostName, to bindings and to a binary table as a whole only if it is set.");

    public static final PropertyDefinition<String> TRANSPORT_TYPE = PropertyDefinition
            .of("transportType", String.class, "CLIENT", "CLIENT connects over TCP. BINDINGS connects to a queue "
                    + "manager on this host through IBM's native library.")
            .withAllowed(new AllowedValues<>(text -> text.matches("(?i)CLIENT|BINDINGS|BINDINGS_THEN_CLIENT"),
                    "CLIENT or BINDINGS or BINDINGS_THEN_CLIENT"))
            .withInteraction("BINDINGS_THEN_CLIENT tries both, but means CLIENT when TLS, an exit or ccdtURL is set.");

    public static final PropertyDefinition<String> USER_NAME = PropertyDefinition
            .of("userName", String.class, "", "User ID sent to the queue manager. Also accepted as username.");

    public static final PropertyDefinition<String> PASSWORD = PropertyDefinition
            .of("password", String.class, "", "Password of userName. Not sent without it.").asConfidential();

    public static final PropertyDefinition<String> PASSWORD_FILE = PropertyDefinition
            .of("passwordFile", String.class, "", "File that holds the password of userName. It is read for each new "
                    + "connection, so the password can change while the server runs.")
            .withInteraction("Replaces an inherited password or tokenFile.");

    public static final PropertyDefinition<String> TOKEN_FILE = PropertyDefinition
            .of("tokenFile", String.class, "", "File that holds an authentication token (JWT) for IBM MQ 9.4 or later. "
                    + "It is read for each new connection.")
            .withInteraction("Replaces an inherited userName and its password. Refused with securityExit.");

    public static final PropertyDefinition<String> CLIENT_ID = PropertyDefinition
            .of("clientId", String.class, "", "JMS client identifier. Also accepted as clientID.")
            .withInteraction("IBM's client allows one connection per identifier in a JVM, so give each port and each "
                    + "connection factory its own.");

    public static final PropertyDefinition<String> APPLICATION_NAME = PropertyDefinition
            .of("applicationName", String.class, "", "Name that the queue manager shows for the connection (APPLTAG).")
            .withAllowed(new AllowedValues<>(text -> text.length() <= 28, "at most 28 characters"));

    public static final PropertyDefinition<String> ARBITRARY_PROPERTIES = PropertyDefinition
            .of("arbitraryProperties", String.class, "", "Further properties of IBM's JMS client, named as in "
                    + "WMQConstants.")
            .withAllowed(new AllowedValues<>(ArbitraryProperties::isWellFormed,
                    "name=value or name=\"value\", several separated by commas")).asConfidential();

    static final ClientProperty FAIL_IF_QUIESCE = ClientProperty.enabled("failIfQuiesce",
            WMQConstants.WMQ_FAIL_IF_QUIESCE, "Whether JMS calls fail while the queue manager is quiescing.");

    /** Attributes of a channel, which a channel table replaces. */
    static final List<ClientProperty> CHANNEL_OPTIONS = List.of(
            compression("headerCompression", WMQConstants.WMQ_HEADER_COMP, "headers",
                    Map.of("NONE", WMQConstants.WMQ_COMPHDR_NONE, "SYSTEM", WMQConstants.WMQ_COMPHDR_SYSTEM)),
            compression("messageCompression", WMQConstants.WMQ_MSG_COMP, "message data",
                    Map.of("NONE", WMQConstants.WMQ_COMPMSG_NONE, "RLE", WMQConstants.WMQ_COMPMSG_RLE,
                            "ZLIBFAST", WMQConstants.WMQ_COMPMSG_ZLIBFAST,
                            "ZLIBHIGH", WMQConstants.WMQ_COMPMSG_ZLIBHIGH,
                            "LZ4FAST", WMQConstants.WMQ_COMPMSG_LZ4FAST, "LZ4HIGH", WMQConstants.WMQ_COMPMSG_LZ4HIGH)),
            ClientProperty.text("localAddress", WMQConstants.WMQ_LOCAL_ADDRESS,
                    "Local interface and port range to connect from, as host(low,high)."));

    static final List<ClientProperty> CLIENT_OPTIONS = List.of(FAIL_IF_QUIESCE,
            ClientProperty.number("CCSID", WMQConstants.WMQ_QMGR_CCSID, 819, 65535,
                    "Character set of the connection, not of message text. Refused on the resource adapter."),
            ClientProperty.enabled("shareConvAllowed", WMQConstants.WMQ_SHARE_CONV_ALLOWED,
                    "Whether connections may share a socket."),
            ClientProperty.parsed("providerVersion", WMQConstants.WMQ_PROVIDER_VERSION, "unspecified",
                    "IBM MQ version whose features the JMS client uses.",
                    "unspecified, or a version from 7 that the client knows (migration mode is not supported)",
                    text -> text.matches("UNSPECIFIED|([7-9]|[1-9]\\d)(\\.\\d+){0,3}")
                            ? text.toLowerCase(Locale.ROOT) : null),
            ClientProperty.choice("cloneSupport", WMQConstants.WMQ_CLONE_SUPPORT, "DISABLED",
                    "Whether several servers may use the same unshared durable subscription at once.",
                    Map.of("DISABLED", WMQConstants.WMQ_CLONE_DISABLED, "ENABLED", WMQConstants.WMQ_CLONE_ENABLED)),
            ClientProperty.choice("wildcardFormat", WMQConstants.WMQ_WILDCARD_FORMAT, "TOPIC",
                    "Wildcards in topic strings: TOPIC for # and +, CHAR for * and ?.",
                    Map.of("TOPIC", WMQConstants.WMQ_WILDCARD_TOPIC_ONLY, "CHAR", WMQConstants.WMQ_WILDCARD_CHAR_ONLY)),
            ClientProperty.number("sendCheckCount", WMQConstants.WMQ_SEND_CHECK_COUNT, 0, Integer.MAX_VALUE,
                    "Number of asynchronous sends between checks for errors, outside transactions. 0 never checks."),
            ClientProperty.of(WMQConstants.WMQ_TARGET_CLIENT_MATCHING, PropertyDefinition.of("targetClientMatching",
                    Boolean.class, true, "Whether a reply omits the MQRFH2 header when the request had none.")),
            ClientProperty.text("temporaryModel", WMQConstants.WMQ_TEMPORARY_MODEL,
                    "Model queue for temporary queues. If blank, SYSTEM.DEFAULT.MODEL.QUEUE."),
            ClientProperty.text("tempQPrefix", WMQConstants.WMQ_TEMP_Q_PREFIX,
                    "Prefix for the names of temporary queues, ending in *."),
            ClientProperty.text("tempTopicPrefix", WMQConstants.WMQ_TEMP_TOPIC_PREFIX,
                    "Prefix for the names of temporary topics."));

    /** Where to connect, and as whom. */
    public static final PropertyTable BASIC = PropertyTable.of(HOST_NAME, PORT, CHANNEL, QUEUE_MANAGER,
            CONNECTION_NAME_LIST, CCDT_URL, ADDRESS_TIMEOUT, TRANSPORT_TYPE, USER_NAME, PASSWORD, PASSWORD_FILE,
            TOKEN_FILE, CLIENT_ID, APPLICATION_NAME);

    public static final PropertyTable ADVANCED = ClientProperty.table(CHANNEL_OPTIONS)
            .and(ClientProperty.table(CLIENT_OPTIONS)).and(PropertyTable.of(ARBITRARY_PROPERTIES));

    public static final PropertyTable TABLE = BASIC.and(SecurityProperties.TABLE).and(ADVANCED);

    /** Other spellings that are common in configurations for IBM's adapter, each with the name it stands for. */
    public static final Map<String, String> ALIASES = Map.of("username", USER_NAME.name(),
            "clientID", CLIENT_ID.name());

    private ConnectionProperties() { }

    private static ClientProperty compression(String name, String key, String subject, Map<String, Integer> methods) {
        return ClientProperty.parsed(name, key, "NONE", "Compression to offer for " + subject + ", best first.",
                "a list of " + String.join(", ", new TreeMap<>(methods).keySet()), text -> {
                    List<String> names = List.of(text.split("[\\s,]+", -1));
                    return methods.keySet().containsAll(names) ? names.stream().map(methods::get).toList() : null;
                });
    }

    private static boolean isTableUrl(String text) {
        try {
            return List.of("file", "http", "https", "ftp").contains(new URL(text).getProtocol());
        } catch (MalformedURLException e) {
            return false;
        }
    }
}
