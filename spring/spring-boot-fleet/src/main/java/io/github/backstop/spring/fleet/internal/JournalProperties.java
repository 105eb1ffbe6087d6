// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.fleet.internal;

import io.github.backstop.common.ServerProperties;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Reads {@code backstop.journal.*} in Boot's spelling, and returns it in the console's. */
final class JournalProperties {
    private static final String SECTION = "backstop.journal";
    static final String DATA_SOURCE = SECTION + ".dataSource";
    private static final List<String> NAMES =
            List.of("dataSource", "serverName", "directory", "retentionDays", "maxEntries");

    private JournalProperties() { }

    static Properties of(Environment environment) {
        Binder binder = Binder.get(environment);
        Properties properties = ServerProperties.ofThisServer().all();
        for (String given : binder.bind(SECTION, Bindable.mapOf(String.class, String.class)).orElse(Map.of())
                .keySet()) {
            // The ports read "enabled" from the system properties and the environment alone.
            if (NAMES.stream().noneMatch(given.replaceAll("[-._]", "")::equalsIgnoreCase)
                    && !(given.equals("enabled") && properties.containsKey(SECTION + ".enabled"))) {
                throw new IllegalArgumentException(SECTION + "." + given + " is not one of the journal's properties: "
                        + NAMES.stream().map(JournalProperties::spelled).toList());
            }
            if (!given.equals("enabled")) {
                properties.remove(SECTION + "." + given);
            }
        }
        for (String name : NAMES) {
            binder.bind(SECTION + "." + spelled(name), String.class)
                    .ifBound(value -> properties.setProperty(SECTION + "." + name, value));
        }
        String application = environment.getProperty("spring.application.name", "application");
        properties.putIfAbsent(SECTION + ".serverName", application + "@" + host());
        // Applications on one host may have different databases, and must not take each other's entries.
        properties.putIfAbsent(SECTION + ".directory", Path.of(binder.bind("backstop.state-directory", String.class)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".backstop").toString()),
                "journal-" + application.replaceAll("[^\\w.-]", "-")).toString());
        return properties;
    }

    private static String spelled(String name) {
        return name.replaceAll("(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
    }

    private static String host() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }
}
