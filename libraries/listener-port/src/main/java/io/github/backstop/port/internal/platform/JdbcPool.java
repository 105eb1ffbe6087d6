// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A data source that is in force on this server, and that the server was not installed with.
 *
 * @param socketTimeout whether a property or the URL sets one above 0
 * @param mistakes      settings that the server accepts in silence, but that do not work
 */
public record JdbcPool(String name, List<String> jndiNames, String className, Enlistment enlistment,
        boolean socketTimeout, List<Mistake> mistakes) {

    public static final String WRAPPER = "io.github.backstop.jdbc.CompletingXADataSource";
    public static final String BACKSTOP_POSTGRESQL = "io.github.backstop.postgresql.BackstopXADataSource";
    public static final String POSTGRESQL = "org.postgresql.xa.PGXADataSource";
    public static final String MARIADB = "org.mariadb.jdbc.MariaDbDataSource";
    private static final Pattern IN_URL = Pattern.compile("[?&]socketTimeout=0*[1-9]");

    /** How a data source takes part in a delivery's transaction. */
    public enum Enlistment { XA, XA_WITHOUT_RECOVERY, LOCAL, NONE, UNKNOWN }

    public record Mistake(String text, String remedy) { }

    /** Takes a way to read a property in any case, which gives an empty string for one that is not set. */
    static JdbcPool of(String jndiName, String className, Enlistment enlistment, Function<String, String> property) {
        return new JdbcPool(jndiName, List.of(jndiName), className, enlistment, hasSocketTimeout(property), List.of());
    }

    static boolean hasSocketTimeout(Function<String, String> property) {
        return property.apply("socketTimeout").strip().matches("0*[1-9]\\d*")
                || IN_URL.matcher(property.apply("url")).find();
    }
}
