// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.common.ServerInstance;
import io.github.backstop.port.journal.JournalDirectory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The {@code backstop.journal.*} system properties.
 *
 * @param dataSource JNDI name of a PostgreSQL data source; empty for the embedded database
 * @param shared     whether other servers of this user have the same default directory
 * @param maxEntries of each kind
 */
record JournalSettings(boolean enabled, String dataSource, Path directory, boolean shared, Duration retention,
                       int maxEntries, String server) {

    static final String PREFIX = "backstop.journal.";
    static final List<String> NAMES =
            List.of("enabled", "dataSource", "directory", "retentionDays", "maxEntries", "serverName");

    /** Throws IllegalArgumentException for an unknown property or an invalid value. */
    static JournalSettings of(Properties system) {
        for (String name : system.stringPropertyNames()) {
            if (name.startsWith(PREFIX) && !NAMES.contains(name.substring(PREFIX.length()))) {
                throw new IllegalArgumentException("unknown property " + name + "; the journal's are " + NAMES);
            }
        }
        String enabled = value(system, "enabled").orElse("true");
        if (!enabled.equalsIgnoreCase("true") && !enabled.equalsIgnoreCase("false")) {
            throw invalid("enabled", enabled, "true or false");
        }
        value(system, "directory"); // refuses an empty one
        return new JournalSettings(Boolean.parseBoolean(enabled), value(system, "dataSource").orElse(""),
                JournalDirectory.of(system), JournalDirectory.ofThisServerAlone(system).isEmpty(),
                Duration.ofDays(number(system, "retentionDays", 30, 36_500)),
                number(system, "maxEntries", 250_000, 100_000_000),
                value(system, "serverName").orElseGet(() -> serverName(system)));
    }

    /** Returns the settings without any of the journal's properties. */
    static JournalSettings defaults(Properties system) {
        Properties others = new Properties();
        system.stringPropertyNames().stream().filter(name -> !name.startsWith(PREFIX))
                .forEach(name -> others.setProperty(name, system.getProperty(name, "")));
        return of(others);
    }

    private static Optional<String> value(Properties system, String name) {
        Optional<String> value = first(system, PREFIX + name).map(String::strip);
        if (value.filter(String::isEmpty).isPresent()) {
            throw invalid(name, "", "given a value or removed");
        }
        return value;
    }

    private static Optional<String> first(Properties system, String... names) {
        return Stream.of(names).map(system::getProperty).filter(Objects::nonNull).findFirst();
    }

    private static int number(Properties system, String name, int byDefault, int max) {
        String text = value(system, name).orElse(Integer.toString(byDefault));
        if (!text.matches("[1-9]\\d{0,8}") || Integer.parseInt(text) > max) {
            throw invalid(name, text, "a number from 1 to " + max);
        }
        return Integer.parseInt(text);
    }

    private static IllegalArgumentException invalid(String name, String value, String allowed) {
        return new IllegalArgumentException(PREFIX + name + " must be " + allowed + ", but is '" + value + "'");
    }

    private static String serverName(Properties system) {
        String instance = ServerInstance.name(system).orElse("server");
        try {
            return instance + "@" + InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return instance;
        }
    }
}
