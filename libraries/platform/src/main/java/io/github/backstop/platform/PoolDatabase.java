// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The database to which a pool's properties lead. It holds no secret.
 *
 * @param exactName      what Backstop's data source calls it; empty for any other class
 * @param address        a digest of where it is
 * @param user           empty if the properties name none
 * @param stateDirectory empty for the default
 */
public record PoolDatabase(String exactName, String address, String user, String stateDirectory) {

    private static final String ADDRESS = "(?i)(serverName|port|portNumber|database|databaseName|instanceName"
            + "|serviceName|TNSEntryName)";
    private static final Pattern ADDRESS_IN_URL = Pattern.compile("[?&;]" + ADDRESS + "=[^&;]*");
    private static final Pattern DATABASE_IN_URL = Pattern.compile("(?<=/)[^/]+$");
    private static final Pattern DEFAULT_PORT = Pattern.compile(":(5432|0)(?=[,/])");
    private static final Pattern HOST_WITHOUT_PORT = Pattern.compile("(?<=//|,)([^:,/]+|\\[[^]]+])(?=[,/])");

    /** @param settings in a map that ignores the case of its keys */
    static PoolDatabase of(String className, SortedMap<String, String> settings) {
        SortedMap<String, String> all = new TreeMap<>(settings);
        for (String entry : settings.getOrDefault("xaProperties", "").split("(?<!;);(?!;)", -1)) {
            String[] pair = entry.split("=", 2);
            if (pair.length == 2) {
                all.put(pair[0].strip(), pair[1].strip());
            }
        }
        String user = all.getOrDefault("user", all.getOrDefault("userName", ""));
        String directory = all.getOrDefault("stateDirectory", "").strip();
        if (className.equals(JdbcPool.BACKSTOP_POSTGRESQL)) {
            return new PoolDatabase(postgresqlName(all), "", user, directory);
        }
        return new PoolDatabase(className.equals(JdbcPool.WRAPPER) ? all.getOrDefault("uniqueName", "").strip() : "",
                address(all), user, directory);
    }

    /** Returns whether {@link #of} uses this property. */
    static boolean needs(String property) {
        return property.matches(ADDRESS + "|url|xaProperties|user|userName|stateDirectory|uniqueName");
    }

    /** The driver adds the default port to the hosts of a URL, but not to a {@code serverName}. */
    public static String postgresqlName(Map<String, String> properties) {
        if (properties.containsKey("url")) {
            String url = withEncodedDatabase(properties.get("url").split("\\?", 2)[0]);
            return HOST_WITHOUT_PORT.matcher(url).replaceAll("$1:5432");
        }
        String port = properties.getOrDefault("portNumber", "0");
        return "jdbc:postgresql://" + properties.getOrDefault("serverName", "localhost")
                + (port.equals("0") ? "" : ":" + port) + "/"
                + URLEncoder.encode(properties.getOrDefault("databaseName", ""), StandardCharsets.UTF_8);
    }

    /** The driver decodes the database's name, and encodes it again in its own way. */
    private static String withEncodedDatabase(String url) {
        try {
            return DATABASE_IN_URL.matcher(url).replaceFirst(name ->
                    URLEncoder.encode(URLDecoder.decode(name.group(), StandardCharsets.UTF_8), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException refusedByTheDriverToo) {
            return url;
        }
    }

    /** Returns the name in the form that all pools of this database share. */
    public String name() {
        return comparable(exactName);
    }

    boolean isSameAs(PoolDatabase other) {
        return name().equals(other.name()) && address.equals(other.address) && user.equals(other.user)
                && stateDirectory.equals(other.stateDirectory);
    }

    /** Returns a database's name without PostgreSQL's default port, which its driver adds to some URLs. */
    public static String comparable(String name) {
        return DEFAULT_PORT.matcher(name).replaceAll("");
    }

    /**
     * Returns a digest of where the database is, which a new password or timeout leaves unchanged. Decision files hold
     * it, so every later version must compute the same.
     *
     * @param properties the driver's, sorted without regard to case
     */
    public static String address(Map<String, String> properties) {
        String url = properties.getOrDefault("url", "").replaceFirst("^(jdbc:\\w+:\\w+:)[^/@]+/.*@", "$1@");
        StringBuilder address = new StringBuilder(url.replaceFirst("(?s)([?;]|:\\w+=).*", "")
                .replaceFirst("//.*@", "//").replaceAll("(?i)password\\w*=[^,)]*", ""));
        ADDRESS_IN_URL.matcher(url).results().map(found -> found.group().substring(1)).sorted()
                .forEach(parameter -> address.append(' ').append(parameter));
        properties.forEach((name, value) -> {
            if (name.matches(ADDRESS)) {
                // Derby's databaseName can carry attributes
                address.append(' ').append(name.toLowerCase(Locale.ROOT)).append('=').append(value.split(";", 2)[0]);
            }
        });
        return UUID.nameUUIDFromBytes(address.toString().getBytes(StandardCharsets.UTF_8)).toString();
    }
}
