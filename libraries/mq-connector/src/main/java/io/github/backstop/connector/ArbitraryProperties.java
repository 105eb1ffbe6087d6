// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.Spelling;
import java.lang.reflect.Field;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code arbitraryProperties}. The client ignores unknown names, so they are checked here. */
final class ArbitraryProperties {
    private static final String NAME = "arbitraryProperties";
    private static final Pattern PAIR = Pattern.compile("\\G\\s*(\\w+)\\s*=\\s*(?:\"([^\"]*)\"|([^\\s,;\"]+))[\\s,;]*");

    /** The names that WebSphere's custom properties and JMSAdmin use. */
    private static final Map<String, String> ADMIN_NAMES = Map.of(
            "MDREAD", WMQConstants.WMQ_MQMD_READ_ENABLED, "MDR", WMQConstants.WMQ_MQMD_READ_ENABLED,
            "MDWRITE", WMQConstants.WMQ_MQMD_WRITE_ENABLED, "MDW", WMQConstants.WMQ_MQMD_WRITE_ENABLED,
            "MDMSGCTX", WMQConstants.WMQ_MQMD_MESSAGE_CONTEXT, "MDCTX", WMQConstants.WMQ_MQMD_MESSAGE_CONTEXT,
            "MSGBODY", WMQConstants.WMQ_MESSAGE_BODY, "MBODY", WMQConstants.WMQ_MESSAGE_BODY,
            "REPLYTOSTYLE", WMQConstants.WMQ_REPLYTO_STYLE, "RTOST", WMQConstants.WMQ_REPLYTO_STYLE);

    /** Symbolic values, in the order of the client's numbers. */
    private static final Map<String, List<String>> SYMBOLS = Map.of(
            WMQConstants.WMQ_MQMD_MESSAGE_CONTEXT, List.of("DEFAULT", "SET_IDENTITY_CONTEXT", "SET_ALL_CONTEXT"),
            WMQConstants.WMQ_MESSAGE_BODY, List.of("JMS", "MQ", "UNSPECIFIED"),
            WMQConstants.WMQ_REPLYTO_STYLE, List.of("DEFAULT", "MQMD", "RFH2"),
            WMQConstants.WMQ_WILDCARD_FORMAT, List.of("TOPIC", "CHAR"));

    private static final Set<String> FLAGS = Set.of(WMQConstants.WMQ_MQMD_READ_ENABLED,
            WMQConstants.WMQ_MQMD_WRITE_ENABLED, WMQConstants.USER_AUTHENTICATION_MQCSP);

    /** Set here, these would bypass the checks of their own properties, or reach JMS connections only. */
    private static final Pattern RESERVED = Pattern.compile("(?i)XMSC_.*(SSL|EXIT|CCDT|USERID|PASSWORD|HOST_NAME|_PORT"
            + "|CHANNEL|QUEUE_MANAGER|CONNECTION_(MODE|NAME)|CLIENT_ID|_COMP$|PROVIDER_VERSION|RECONNECT_OPTIONS"
            + "|ASYNC_EXCEPTIONS).*|.*(CERT|TOKEN).*");

    private ArbitraryProperties() { }

    static boolean isWellFormed(String text) {
        return PAIR.matcher(text).replaceAll("").isBlank();
    }

    /** Returns the values by the client's names. */
    static Map<String, Object> parse(String text) {
        Map<String, Object> values = new LinkedHashMap<>();
        Matcher pair = PAIR.matcher(text);
        while (pair.find()) {
            String key = key(pair.group(1));
            values.put(key, value(key, pair.group(2) == null ? pair.group(3) : pair.group(2)));
        }
        return values;
    }

    /** Tells the properties of a destination from those of a connection factory. */
    static boolean isForDestination(String key) {
        return !key.startsWith("XMSC_") || key.equals(WMQConstants.WMQ_REPLYTO_STYLE);
    }

    private static String key(String name) {
        String key = ClientNames.KEYS.get(name);
        if (key == null) {
            throw refused("IBM's client has no property " + name + Spelling.hint(name, ClientNames.KEYS.keySet()));
        }
        if (RESERVED.matcher(key).matches()) {
            throw refused(name + " cannot be set here: addresses, credentials, TLS, exits, compression and "
                    + "reconnection are set only by their own properties");
        }
        return key;
    }

    private static Object value(String key, String text) {
        String upper = text.toUpperCase(Locale.ROOT);
        if (FLAGS.contains(key)) {
            if (!upper.matches("TRUE|YES|FALSE|NO")) {
                throw refused(key + " must be true or false");
            }
            return upper.matches("TRUE|YES");
        }
        List<String> symbols = SYMBOLS.get(key);
        if (symbols == null) {
            return text;
        }
        int number = upper.matches("[0-2]") ? Integer.parseInt(upper) : symbols.indexOf(upper);
        if (number < 0) {
            throw refused(key + " must be " + String.join(" or ", symbols));
        }
        return number;
    }

    private static InvalidPropertyException refused(String reason) {
        return InvalidPropertyException.because(NAME, "***", reason);
    }

    /** Loaded on first use, because a RAR built for another provider has no IBM client. */
    private static final class ClientNames {
        static final Map<String, String> KEYS = read();

        private static Map<String, String> read() {
            Map<String, String> keys = new TreeMap<>(ADMIN_NAMES);
            for (Field constant : WMQConstants.class.getFields()) {
                try {
                    if (constant.get(null) instanceof String key) {
                        keys.put(constant.getName(), key);
                        keys.putIfAbsent("XMSC_" + constant.getName(), key);
                        keys.put(key, key);
                    }
                } catch (IllegalAccessException e) {
                    throw new IllegalStateException("cannot read the public constant " + constant, e);
                }
            }
            return keys;
        }
    }
}
