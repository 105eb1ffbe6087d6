// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How each database's connections are validated and timed out. The values are those of the shipped set-up files. */
public enum DatabaseVendor {
    POSTGRESQL("(org|io\\.github\\.backstop)\\.postgresql\\..*", "pg_am", "socketTimeout=60"),
    DB2("com\\.ibm\\.db2\\.jcc\\..*", "SYSIBM.SYSDUMMY1", "loginTimeout=10", "blockingReadConnectionTimeout=60"),
    ORACLE("oracle\\..*", "DUAL", "loginTimeout=10", "oracle.jdbc.ReadTimeout=60000"),
    SQL_SERVER("com\\.microsoft\\.sqlserver\\..*", "sys.schemas", "loginTimeout=10", "socketTimeout=60000"),
    MYSQL("com\\.mysql\\..*", "DUAL", "socketTimeout=60000", "connectTimeout=10000"),
    MARIADB("org\\.mariadb\\..*", "DUAL", "socketTimeout=60000"),
    /** Its client has one timeout for the login and for every read. */
    DERBY_CLIENT("org\\.apache\\.derby\\..*Client.*", "SYSIBM.SYSDUMMY1", "loginTimeout=90"),
    DERBY_EMBEDDED("org\\.apache\\.derby\\..*", "SYSIBM.SYSDUMMY1"),
    H2("org\\.h2\\..*", "DUAL");

    private final String classes;
    private final String validationTable;
    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> timeouts;

    DatabaseVendor(String classes, String validationTable, String... timeouts) {
        this.classes = classes;
        this.validationTable = validationTable;
        this.timeouts = List.of(timeouts);
    }

    public static Optional<DatabaseVendor> of(String driverClass) {
        return Stream.of(values()).filter(vendor -> driverClass.matches(vendor.classes)).findFirst();
    }

    /** Returns a table that every user can read. */
    public String validationTable() {
        return validationTable;
    }

    /** Returns the driver's timeouts, each as {@code name=value}. */
    public List<String> timeouts() {
        return timeouts;
    }

    /** Returns whether the driver's properties, or a list within one of them, give this timeout a value above 0. */
    public static boolean isSet(String timeout, Map<String, String> properties) {
        Pattern set = Pattern.compile("(?i)(^|[?&;:])\\s*" + Pattern.quote(timeout.split("=", 2)[0]) + "=0*[1-9$]");
        return properties.entrySet().stream()
                .anyMatch(one -> set.matcher(one.toString()).lookingAt() || set.matcher(one.getValue()).find());
    }
}
