// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.Spelling;
import io.github.backstop.connector.ConnectionConfig;
import io.github.backstop.connector.ConnectionFile;
import io.github.backstop.connector.ConnectionProperties;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.connector.SecurityProperties;
import io.github.backstop.formats.text.PasswordFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The picocli mixin of every command that connects to a queue manager. */
public final class MqConnectionOptions {
    private static final Pattern MQSERVER = Pattern.compile("([^/]+)/TCP/(.+)", Pattern.CASE_INSENSITIVE);

    @Option(names = "--connection", paramLabel = "FILE",
            description = "File of name=value lines with the adapter's connection properties, such as sslKeyStore. The "
                    + "other options override it.")
    private Path file;

    @Option(names = "--property", paramLabel = "NAME=VALUE",
            description = "One connection property. Repeatable. Secrets are accepted only in a file.")
    private Map<String, String> named = new LinkedHashMap<>();

    @Option(names = "--queue-manager", paramLabel = "NAME", description = "Queue manager. Default: any.")
    private String queueManager;

    @Option(names = "--address", paramLabel = "HOST(PORT)",
            description = "Addresses to try, separated by commas. Default: from MQSERVER, or localhost(1414).")
    private String address;

    @Option(names = "--channel", paramLabel = "NAME",
            description = "Server-connection channel. Default: from MQSERVER, or SYSTEM.DEF.SVRCONN.")
    private String channel;

    @Option(names = "--user", paramLabel = "NAME", description = "User ID. Requires a password.")
    private String user;

    @Option(names = "--password-file", paramLabel = "FILE", description = "File whose first line is the password.")
    private Path passwordFile;

    @Option(names = "--cipher", paramLabel = "SUITE", description = "Use TLS with this cipher suite.")
    private String cipher;

    /**
     * Returns a modifiable map of properties for {@link MqConnector}. It may contain secrets.
     *
     * @throws IllegalArgumentException if a file is unreadable, or an option is invalid or would have no effect
     */
    public Map<String, String> properties(Map<String, String> environment) {
        Map<String, String> properties = new HashMap<>();
        try {
            if (file != null) {
                properties.putAll(ConnectionFile.read(file));
            }
            named.forEach((name, value) -> properties.put(publicName(name), value));
            addOptions(properties);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        if (isSet(properties, ConnectionProperties.CCDT_URL)) {
            if (address != null || channel != null) {
                throw new IllegalArgumentException("--address and --channel have no effect with ccdtURL");
            }
        } else {
            addMqServer(properties, environment.getOrDefault("MQSERVER", "").strip());
        }
        ConnectionConfig.of(properties);
        return properties;
    }

    /** Returns the exit code for a failed call: 3 if not authorized, 4 if unreachable, otherwise 1. */
    public static int exitCode(MQException failure) {
        return CommandResult.of(failure).code();
    }

    private void addOptions(Map<String, String> properties) throws IOException {
        if ("".equals(cipher) || "".equals(channel) || "".equals(address)) {
            throw new IllegalArgumentException("--cipher, --channel and --address must not be empty");
        }
        put(properties, ConnectionProperties.QUEUE_MANAGER, queueManager);
        put(properties, ConnectionProperties.CONNECTION_NAME_LIST, address);
        put(properties, ConnectionProperties.CHANNEL, channel);
        put(properties, ConnectionProperties.USER_NAME, user);
        put(properties, SecurityProperties.CIPHER_SUITE, cipher);
        if (passwordFile != null) {
            properties.remove(ConnectionProperties.PASSWORD_FILE.name());
            put(properties, ConnectionProperties.PASSWORD, PasswordFile.read(passwordFile)
                    .orElseThrow(() -> new IOException("--password-file " + passwordFile + " is empty")));
        } else if (user != null && !user.isEmpty() && !isSet(properties, ConnectionProperties.PASSWORD)
                && !isSet(properties, ConnectionProperties.PASSWORD_FILE)) {
            throw new IllegalArgumentException("--user needs --password-file: its first line is the password");
        }
        if ((passwordFile != null || isSet(properties, ConnectionProperties.PASSWORD))
                && !isSet(properties, ConnectionProperties.USER_NAME)) {
            throw new IllegalArgumentException("a password needs --user or userName");
        }
    }

    /** Other users of the host can read a command line. */
    private static String publicName(String spelling) {
        String name = ConnectionProperties.ALIASES.getOrDefault(spelling, spelling);
        PropertyDefinition<?> property = ConnectionProperties.TABLE.find(name).orElseThrow(() ->
                new IllegalArgumentException("unknown property " + name
                        + Spelling.hint(name, ConnectionProperties.TABLE.names())));
        if (property.confidential()) {
            throw new IllegalArgumentException(name + " is confidential; set it in the file of --connection");
        }
        return name;
    }

    private static void addMqServer(Map<String, String> properties, String value) {
        if (value.isEmpty()) {
            return;
        }
        Matcher server = MQSERVER.matcher(value);
        if (!server.matches()) {
            throw new IllegalArgumentException("MQSERVER " + value + ": CHANNEL/TCP/host(port) is allowed");
        }
        properties.putIfAbsent(ConnectionProperties.CHANNEL.name(), server.group(1));
        if (!isSet(properties, ConnectionProperties.HOST_NAME) && !isSet(properties, ConnectionProperties.PORT)) {
            properties.putIfAbsent(ConnectionProperties.CONNECTION_NAME_LIST.name(), server.group(2));
        }
    }

    private static boolean isSet(Map<String, String> properties, PropertyDefinition<?> property) {
        return !properties.getOrDefault(property.name(), "").isBlank();
    }

    private static void put(Map<String, String> properties, PropertyDefinition<String> property, String value) {
        if (value != null) {
            properties.put(property.name(), value);
        }
    }
}
