// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.host;

import static java.util.Map.entry;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.connector.GivenSocketFactories;
import jakarta.jms.JMSException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocketFactory;

/**
 * Reads a finished connection factory into the adapter's properties. It looks at every value that differs from the
 * client's default, so that one which it does not know is refused rather than dropped.
 */
public final class FactoryProperties {

    /** The adapter's name for each of the client's keys. */
    private static final Map<String, String> NAMES = Map.ofEntries(
            entry(WMQConstants.WMQ_QUEUE_MANAGER, "queueManager"),
            entry(WMQConstants.WMQ_CHANNEL, "channel"),
            entry(WMQConstants.WMQ_CCDTURL, "ccdtURL"),
            entry(WMQConstants.USERID, "userName"),
            entry(WMQConstants.PASSWORD, "password"),
            entry(WMQConstants.CLIENT_ID, "clientId"),
            entry(WMQConstants.WMQ_APPLICATIONNAME, "applicationName"),
            entry(WMQConstants.WMQ_LOCAL_ADDRESS, "localAddress"),
            entry(WMQConstants.WMQ_HEADER_COMP, "headerCompression"),
            entry(WMQConstants.WMQ_MSG_COMP, "messageCompression"),
            entry(WMQConstants.WMQ_QMGR_CCSID, "CCSID"),
            entry(WMQConstants.WMQ_PROVIDER_VERSION, "providerVersion"),
            entry(WMQConstants.WMQ_FAIL_IF_QUIESCE, "failIfQuiesce"),
            entry(WMQConstants.WMQ_SHARE_CONV_ALLOWED, "shareConvAllowed"),
            entry(WMQConstants.WMQ_WILDCARD_FORMAT, "wildcardFormat"),
            entry(WMQConstants.WMQ_SSL_CIPHER_SUITE, "sslCipherSuite"),
            entry(WMQConstants.WMQ_SSL_PEER_NAME, "sslPeerName"),
            entry(WMQConstants.WMQ_SSL_FIPS_REQUIRED, "sslFipsRequired"),
            entry(WMQConstants.WMQ_SSL_KEY_RESETCOUNT, "sslResetCount"),
            entry(WMQConstants.WMQ_SSL_SOCKET_FACTORY, "sslSocketFactory"),
            entry(WMQConstants.WMQ_SECURITY_EXIT, "securityExit"),
            entry(WMQConstants.WMQ_SECURITY_EXIT_INIT, "securityExitInit"),
            entry(WMQConstants.WMQ_SEND_EXIT, "sendExit"),
            entry(WMQConstants.WMQ_SEND_EXIT_INIT, "sendExitInit"),
            entry(WMQConstants.WMQ_RECEIVE_EXIT, "receiveExit"),
            entry(WMQConstants.WMQ_RECEIVE_EXIT_INIT, "receiveExitInit"));

    /** The adapter's words for the client's numbers. */
    private static final Map<String, Map<Integer, String>> WORDS = Map.of(
            WMQConstants.WMQ_FAIL_IF_QUIESCE, Map.of(0, "false", 1, "true"),
            WMQConstants.WMQ_SHARE_CONV_ALLOWED, Map.of(0, "false", 1, "true"),
            WMQConstants.WMQ_WILDCARD_FORMAT, Map.of(WMQConstants.WMQ_WILDCARD_CHAR_ONLY, "CHAR"),
            WMQConstants.WMQ_HEADER_COMP, Map.of(WMQConstants.WMQ_COMPHDR_NONE, "NONE",
                    WMQConstants.WMQ_COMPHDR_SYSTEM, "SYSTEM"),
            WMQConstants.WMQ_MSG_COMP, Map.of(WMQConstants.WMQ_COMPMSG_NONE, "NONE",
                    WMQConstants.WMQ_COMPMSG_RLE, "RLE", WMQConstants.WMQ_COMPMSG_ZLIBFAST, "ZLIBFAST",
                    WMQConstants.WMQ_COMPMSG_ZLIBHIGH, "ZLIBHIGH", WMQConstants.WMQ_COMPMSG_LZ4FAST, "LZ4FAST",
                    WMQConstants.WMQ_COMPMSG_LZ4HIGH, "LZ4HIGH"));

    /** The factory's kind, what getters give, and the client's reconnection, in whose place the port recovers. */
    private static final Set<String> ELSEWHERE = Set.of(WMQConstants.ADMIN_OBJECT_TYPE,
            WMQConstants.WMQ_CF_DESCRIPTION, WMQConstants.WMQ_CONNECTION_MODE, WMQConstants.WMQ_HOST_NAME,
            WMQConstants.WMQ_PORT, WMQConstants.WMQ_CONNECTION_NAME_LIST, "XMSC_WMQ_CONNECTION_NAME_LIST_INT",
            WMQConstants.WMQ_CLIENT_RECONNECT_OPTIONS, WMQConstants.WMQ_CLIENT_RECONNECT_TIMEOUT,
            WMQConstants.ASYNC_EXCEPTIONS, WMQConstants.WMQ_SSL_CIPHER_SPEC);

    private FactoryProperties() { }

    /**
     * Returns a modifiable map, which contains secrets. The caller must keep the factory while it uses them.
     *
     * @throws InvalidPropertyException for a value that a port cannot use
     */
    public static Map<String, String> of(MQConnectionFactory factory) {
        Map<String, String> properties = new HashMap<>();
        List<String> others = new ArrayList<>();
        Map<String, Object> defaults = new HashMap<>(new MQConnectionFactory());
        new TreeMap<>(factory).forEach((key, value) -> {
            if (ELSEWHERE.contains(key) || isBlank(value) || Objects.deepEquals(value, defaults.get(key))) {
                return;
            }
            if (NAMES.containsKey(key)) {
                properties.put(NAMES.get(key), text(key, value));
            } else if (key.matches("(XMSC|JMS_IBM)_.*") && !text(key, value).contains("\"")) {
                others.add(key + "=\"" + value + "\""); // the connector refuses those that concern security
            } else {
                throw refused(key);
            }
        });
        properties.put("arbitraryProperties", String.join(",", others));
        Object cipherSpec = factory.get(WMQConstants.WMQ_SSL_CIPHER_SPEC);
        if (!isBlank(cipherSpec)) {
            properties.put("sslCipherSuite", cipherSuite(cipherSpec.toString().strip()));
        }
        properties.put("transportType", transport(factory));
        try {
            properties.put("connectionNameList", factory.getConnectionNameList());
            requireNoBalancing(factory, properties.getOrDefault("queueManager", ""));
        } catch (JMSException e) {
            throw refused(WMQConstants.WMQ_CONNECTION_NAME_LIST);
        }
        return properties;
    }

    private static void requireNoBalancing(MQConnectionFactory factory, String queueManager) throws JMSException {
        if (factory.getClientReconnectOptions() == WMQConstants.WMQ_CLIENT_RECONNECT && queueManager.startsWith("*")) {
            throw InvalidPropertyException.because(WMQConstants.WMQ_CLIENT_RECONNECT_OPTIONS, "ANY", "a cluster cannot "
                    + "rebalance a port; turn the client's reconnection off, and set readAllMembers");
        }
    }

    /** Returns Java's name for the cipher that a channel's SSLCIPH names. On a factory, that overrides the suite. */
    private static String cipherSuite(String spec) {
        if (spec.matches("ANY(_TLS1[23](_OR_HIGHER)?)?")) {
            return "*" + spec.replace("ANY_", "").replace("_", "");
        } else if (spec.matches("ECDHE_(RSA|ECDSA)_AES_\\w+")) {
            return "TLS_" + spec.replace("_AES_", "_WITH_AES_");
        } else if (spec.matches("TLS_(AES|CHACHA20)_\\w+")) {
            return spec;
        }
        throw refused(WMQConstants.WMQ_SSL_CIPHER_SPEC);
    }

    private static boolean isBlank(Object value) {
        return value == null || (value instanceof String text && text.isBlank());
    }

    private static String transport(MQConnectionFactory factory) {
        return switch (factory.getTransportType()) {
            case WMQConstants.WMQ_CM_CLIENT -> "CLIENT";
            case WMQConstants.WMQ_CM_BINDINGS -> "BINDINGS";
            case WMQConstants.WMQ_CM_BINDINGS_THEN_CLIENT -> "BINDINGS_THEN_CLIENT";
            default -> throw refused(WMQConstants.WMQ_CONNECTION_MODE);
        };
    }

    private static String text(String key, Object value) {
        if (value instanceof SSLSocketFactory sockets && NAMES.containsKey(key)) {
            return GivenSocketFactories.nameOf(sockets);
        } else if (WORDS.containsKey(key)) {
            Collection<?> numbers = value instanceof Collection<?> several ? several : List.of(value);
            return numbers.stream().map(number -> WORDS.get(key).getOrDefault(number, String.valueOf(number)))
                    .collect(Collectors.joining(","));
        } else if (value instanceof String || value instanceof Number || value instanceof Boolean
                || value instanceof URL) {
            return value.toString();
        }
        throw refused(key);
    }

    private static InvalidPropertyException refused(String key) {
        return InvalidPropertyException.because(key, "***", "a port cannot carry it over from the connection factory");
    }
}
