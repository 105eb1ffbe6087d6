// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A data source that is in force on this server, and that the server was not installed with.
 *
 * @param socketTimeout whether a property or the URL sets one above 0
 * @param mistakes      settings that the server accepts in silence, but that do not work
 * @param wrappedClass  the driver's class inside the {@link #WRAPPER}; otherwise empty
 */
public record JdbcPool(String name, List<String> jndiNames, String className, Enlistment enlistment,
        boolean socketTimeout, List<Mistake> mistakes, PoolDatabase database, String wrappedClass) {

    public static final String WRAPPER = "io.github.backstop.jdbc.CompletingXADataSource";
    public static final String BACKSTOP_POSTGRESQL = "io.github.backstop.postgresql.BackstopXADataSource";
    public static final String POSTGRESQL = "org.postgresql.xa.PGXADataSource";
    public static final String MARIADB = "org.mariadb.jdbc.MariaDbDataSource";
    private static final Pattern IN_URL = Pattern.compile("[?&]socketTimeout=0*[1-9]");

    /** How a data source takes part in a delivery's transaction. */
    public enum Enlistment { XA, XA_WITHOUT_RECOVERY, LOCAL, NONE, UNKNOWN }

    public record Mistake(String text, String remedy) { }

    public static JdbcPool of(String jndiName, String className, Enlistment enlistment,
            Map<String, String> properties) {
        return of(jndiName, List.of(jndiName), className, enlistment, properties, List.of());
    }

    /** @param properties with names in any case; an empty value counts as not set */
    public static JdbcPool of(String name, List<String> jndiNames, String className, Enlistment enlistment,
            Map<String, String> properties, List<Mistake> mistakes) {
        SortedMap<String, String> set = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        properties.entrySet().stream().filter(one -> needs(one.getKey()) && !one.getValue().isEmpty())
                .forEach(one -> set.put(one.getKey(), one.getValue()));
        boolean socketTimeout = set.getOrDefault("socketTimeout", "").strip().matches("0*[1-9]\\d*")
                || IN_URL.matcher(set.getOrDefault("url", "")).find();
        String wrappedClass = className.equals(WRAPPER) ? set.getOrDefault("xaDataSourceClass", "").strip() : "";
        return new JdbcPool(name, jndiNames, className, enlistment, socketTimeout, mistakes,
                PoolDatabase.of(className, set), wrappedClass);
    }

    /** Returns whether {@link #of} uses this property. Payara is asked for no other, as that may be a password. */
    static boolean needs(String property) {
        return property.matches("(?i)socketTimeout|xaDataSourceClass") || PoolDatabase.needs(property);
    }

    /** Returns this data source as it stands if recovery asks only those others. */
    JdbcPool recoveredThrough(List<JdbcPool> others) {
        return enlistment != Enlistment.XA || others.stream().anyMatch(other -> other.enlistment == Enlistment.XA
                && other.className.equals(className) && other.database.isSameAs(database)) ? this
                : new JdbcPool(name, jndiNames, className, Enlistment.XA_WITHOUT_RECOVERY, socketTimeout, mistakes,
                        database, wrappedClass);
    }

    /** Returns whether it is one of Backstop's data sources, and takes part in two-phase commits. */
    public boolean savesDecisions() {
        return !database.name().isEmpty()
                && (enlistment == Enlistment.XA || enlistment == Enlistment.XA_WITHOUT_RECOVERY);
    }
}
