// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import io.github.backstop.common.property.AllowedValues;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.rules.DestinationFacts;
import io.github.backstop.port.rules.PortKind;
import io.github.backstop.port.rules.SettingsDecision;
import io.github.backstop.port.rules.StartRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Says which properties the adapter would refuse. The migration runs without the adapter, so this repeats its checks
 * of values and connections, and the tests compare both. A value with a variable counts as set and valid.
 */
public final class AdapterRules {
    private static final String EXITS = "(security|send|receive)Exit(Init)?";
    private static final Map<String, AllowedValues<String>> VALUES = new HashMap<>();
    private static final Map<String, Predicate<String>> PATTERNS = new ConcurrentHashMap<>();

    static {
        String address = "\\s*[^\\s,()]+\\s*(\\(\\s*\\d{1,5}\\s*\\))?\\s*";
        allow("channel", AllowedValues.objectName(20));
        allow("baseQueueName baseQueueManagerName", AllowedValues.objectName(48));
        allow("queueName", "[\\w./%]{1,48}|queue://[^/?]*/[\\w./%]{1,48}(\\?.*)?", "a queue's name or URI");
        allow("queueManager", "[*\\w./%][\\w./%]{0,47}", "a queue manager's name, or *GROUP");
        allow("connectionNameList", address + "(," + address + ")*+", "host(port), several separated by commas");
        allow("ccdtURL", "(file|https?|ftp):.*", "a URL with file:, http:, https: or ftp:");
        allow("applicationName", ".{0,28}", "at most 28 characters");
        allow("providerVersion", "unspecified|([7-9]|[1-9]\\d)(\\.\\d+){0,3}", "a version from 7");
        allow("headerCompression", "((NONE|SYSTEM)([\\s,]+|$))++", "NONE or SYSTEM");
        allow("messageCompression", "((NONE|RLE|(ZLIB|LZ4)(FAST|HIGH))([\\s,]+|$))++", "methods such as ZLIBFAST");
        allow("sslCertStores", "", "none; use the JVM's revocation checking");
        // the suites that IBM ties to SSL 3.0 and TLS 1.0, and those with RC4 or 3DES
        allow("sslCipherSuite", "(?!.*_(SHA|MD5)$).*", "a suite of TLS 1.2 or later, as Java has disabled the others; "
                + "give the channel a newer CipherSpec");
        // only IBM's client knows all names, but those of JMSAdmin have neither an underscore nor a small letter
        allow("arbitraryProperties", "((?!\\w*(SSL|EXIT|CCDT|CERT|HOST_NAME|_PORT|CHANNEL|QUEUE_MANAGER|CLIENT_ID"
                + "|CONNECTION_(MODE|NAME)|PROVIDER_VERSION|RECONNECT_OPTIONS))(?-i:MD\\w+|M(SG)?BODY|REPLYTOSTYLE"
                + "|RTOST|\\w*[_a-z]\\w*)\\s*=\\s*(\"[^\"]*\"|[^\\s,;\"]+)[\\s,;]*)++",
                "names from WMQConstants, except for addresses, TLS, exits and reconnection");
        allow("destinationType", "(?-i)(jakarta|javax)\\.jms\\.(Queue|Topic)", "the interface Queue or Topic");
        allow("encoding", "NATIVE|[NR][NR][NR3]|\\d{3}", "NATIVE, letters such as RRR, or an MQ encoding number");
        allow("priority", "APP|QDEF|\\d", "APP or QDEF or 0 to 9");
        allow("expiry", "APP|UNLIM|\\d{1,11}", "APP or UNLIM or milliseconds");
        oneOf("transportType", "CLIENT|BINDINGS|BINDINGS_THEN_CLIENT");
        oneOf("failIfQuiesce shareConvAllowed messageRetention", "true|false|YES|NO");
        oneOf("useJNDI sharedSubscription nonASFRollbackEnabled sslFipsRequired targetClientMatching "
                + "sparseSubscriptions dynamicallyBalanced", "true|false");
        oneOf("acknowledgeMode", "Auto-acknowledge|Dups-ok-acknowledge|1|3");
        oneOf("subscriptionDurability", "Durable|NonDurable");
        oneOf("cloneSupport", "DISABLED|ENABLED");
        oneOf("wildcardFormat", "TOPIC|CHAR");
        oneOf("messageSelection", "CLIENT|BROKER");
        oneOf("receiveConversion", "CLIENT_MSG|QMGR");
        oneOf("targetClient", "JMS|MQ|0|1");
        oneOf("persistence", "APP|QDEF|PERS|NON|HIGH");
        oneOf("readAheadAllowed putAsyncAllowed", "DESTINATION|QUEUE|TOPIC|DISABLED|ENABLED");
        oneOf("readAheadClosePolicy", "ALL|CURRENT");
        range("port", 1, 65_535);
        range("CCSID", 0, 65_535);
        range("sslResetCount", 0, 999_999_999);
        range("sendCheckCount receiveCCSID poolTimeout nonASFTimeout", 0, Integer.MAX_VALUE);
        range("maxPoolDepth maxMessages startTimeout messageBatchSize rescanInterval pollingInterval", 1,
                Integer.MAX_VALUE);
    }

    private final Map<String, String> properties;
    private final List<String> refusals = new ArrayList<>();

    /** Checks each value by itself. The methods add the rules between values. */
    public AdapterRules(Map<String, String> given) {
        properties = new TreeMap<>(given);
        properties.values().removeIf(String::isBlank);
        properties.replaceAll((name, value) -> value.strip());
        properties.keySet().stream().filter(name -> !properties.get(name).contains("${")).forEach(this::checkValue);
    }

    private static Predicate<String> matching(String pattern) {
        return PATTERNS.computeIfAbsent(pattern, key -> Pattern.compile("(?i)" + key).asMatchPredicate());
    }

    private static void allow(String names, AllowedValues<String> values) {
        Stream.of(names.split(" ", -1)).forEach(name -> VALUES.put(name, values));
    }

    private static void allow(String names, String pattern, String text) {
        allow(names, new AllowedValues<>(matching(pattern), text));
    }

    private static void oneOf(String names, String choices) {
        allow(names, choices, choices.replace("|", " or "));
    }

    private static void range(String names, int least, int most) {
        allow(names, new AllowedValues<>(text -> text.matches("\\d{1,10}") && Long.parseLong(text) >= least
                && Long.parseLong(text) <= most, least + " to " + most));
    }

    /** Returns whether the adapter allows only certain values of a property. */
    public static boolean restricts(String name) {
        return VALUES.containsKey(name) || PortProperties.TABLE.find(name).isPresent();
    }

    private void checkValue(String name) {
        AllowedValues<String> allowed = VALUES.get(name);
        if (allowed == null) {
            try {
                PortProperties.TABLE.find(name).ifPresent(property -> property.parse(properties.get(name)));
            } catch (InvalidPropertyException e) {
                refuse(name::equals, "allows " + e.allowed());
            }
        } else if (!allowed.contains(properties.get(name))) {
            refuse(name::equals, "allows " + allowed.text());
        }
    }

    /** Adds the rules of a connection, which refuse security that would not be enforced. */
    public AdapterRules connection() {
        if (is("transportType", "BINDINGS")) {
            refuseIfSet("ssl.*|ccdtURL|" + EXITS, "refuses it with transportType=BINDINGS");
        } else if (isSet("ccdtURL")) {
            refuseIfSet("sslCipherSuite|sslPeerName|" + EXITS, "takes it from the channel table; set it there");
            require("queueManager", "ccdtURL");
        } else {
            require("sslCipherSuite", "ssl(PeerName|FipsRequired|ResetCount|SocketFactory)");
            if (!isSet("sslTrustStore") && !isSet("sslSocketFactory")) {
                require("sslPeerName", "sslCipherSuite");
            }
        }
        Stream.of("securityExit", "sendExit", "receiveExit").forEach(exit -> require(exit, exit + "Init"));
        if (isSet("sslKeyStore") || isSet("sslTrustStore")) {
            refuseIfSet("sslSocketFactory|sslFipsRequired", "refuses it with sslKeyStore or sslTrustStore");
        } else if (isSet("sslSocketFactory")) {
            refuseIfSet("sslFipsRequired", "refuses it with sslSocketFactory");
        }
        return this;
    }

    /** Adds the rules of a port with its bean. */
    public AdapterRules port(boolean topic) {
        if (!is("destinationType", topic ? ".*Topic" : ".*Queue")) {
            refuseIfSet("destinationType", "finds a " + (topic ? "topic" : "queue"));
        }
        try {
            new StartRules(PortKind.of(properties, false)).checkSubscription(properties);
            decide(properties).ifPresent(SettingsDecision::orElseThrow);
        } catch (InvalidPropertyException e) {
            String lead = e.value().isEmpty() ? "no %1$s, but the adapter requires %1$s to be "
                    : "%s=%s, but the adapter expects ";
            refusals.add(ClassFile.oneLine(lead.formatted(e.property(), e.value())) + e.allowed());
        }
        return this;
    }

    /** Returns the port's own decision; empty if a setting is a variable, or invalid by itself. */
    static Optional<SettingsDecision> decide(Map<String, String> given) {
        Map<String, String> values = new HashMap<>(given);
        values.putIfAbsent("maximumSessions", given.get("maxPoolDepth"));
        values.computeIfPresent("messageRetention", (name, value) -> String.valueOf(!value.matches("(?i)false|NO")));
        PortSettings.Builder settings = PortSettings.builder();
        try {
            PortProperties.TABLE.names()
                    .forEach(name -> settings.set(name, values.get(name), SettingSource.ACTIVATION_SPEC));
        } catch (InvalidPropertyException unknown) {
            return Optional.empty();
        }
        return Optional.of(SettingsDecision.of(settings.build(), DestinationFacts.of(PortKind.of(given, false))));
    }

    /** Each reads as the object of "has". */
    public List<String> refusals() {
        return List.copyOf(refusals);
    }

    private boolean is(String name, String pattern) {
        return matching(pattern).test(properties.getOrDefault(name, ""));
    }

    private boolean isSet(String name) {
        return !is(name, VALUES.containsKey(name) ? "|0|false" : "");
    }

    private void require(String required, String dependents) {
        if (!isSet(required)) {
            refuseIfSet(dependents, "then requires " + required);
        }
    }

    private void refuseIfSet(String names, String why) {
        refuse(matching(names).and(this::isSet), why);
    }

    private void refuse(Predicate<String> names, String why) {
        for (String name : properties.keySet().stream().filter(names).toList()) {
            boolean mayBeSecret = name.matches("arbitraryProperties|ccdtURL|sslSocketFactory|.*Init");
            refusals.add(ClassFile.oneLine(name + (mayBeSecret ? "" : "=" + properties.get(name)))
                    + ", but the adapter " + why);
        }
    }
}
