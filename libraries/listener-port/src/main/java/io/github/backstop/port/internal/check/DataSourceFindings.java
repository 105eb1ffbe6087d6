// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.check;

import io.github.backstop.port.internal.platform.JdbcPool;
import io.github.backstop.port.internal.platform.Product;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Judges whether a server's data sources commit a row together with its message. */
final class DataSourceFindings {

    private static final String DRIVER_CLASS = "org.postgresql.xa.PGXADataSource";
    private static final String BACKSTOP_CLASS = "io.github.backstop.postgresql.BackstopXADataSource";

    private DataSourceFindings() { }

    static List<Finding> of(Product server, List<JdbcPool> pools) {
        List<Finding> found = new ArrayList<>();
        pools.forEach(source -> dataSource(source).ifPresent(found::add));
        found.add(Finding.unchecked("databases", "data sources that an application defines, the pools' connection "
                + "validation, and each database's own settings",
                "validate pooled connections; on PostgreSQL, set max_prepared_transactions above the pools' sizes"));
        return found;
    }

    private static Optional<Finding> dataSource(JdbcPool source) {
        String subject = "data source " + source.name();
        if (source.className().equals(DRIVER_CLASS)) {
            return Optional.of(Rule.PLAIN_POSTGRESQL_XA.of(subject, "with PostgreSQL's own XA data source, a database "
                    + "stop during a commit can lose a row whose message is consumed", "name " + BACKSTOP_CLASS
                    + " instead, with socketTimeout=60, and put backstop-postgresql.jar beside the driver"));
        }
        boolean backstops = source.className().equals(BACKSTOP_CLASS);
        if (backstops && !source.socketTimeout()) {
            return Optional.of(Rule.NO_SOCKET_TIMEOUT.of(subject, "a silent network holds a delivery and its message "
                    + "for ever", "set the data source's socketTimeout=60"));
        } else if (backstops && source.enlistment() == JdbcPool.Enlistment.XA) {
            return Optional.empty();
        }
        // Only a note, because no server tells which data sources a bean uses.
        return Optional.of(Rule.DATA_SOURCE_NOT_VERIFIED.of(subject, switch (source.enlistment()) {
            case NONE -> "it takes no part in transactions, so each retry of a message writes its rows again";
            case LOCAL -> "it is not XA, so a crash during a commit can lose or double a row";
            case XA_WITHOUT_RECOVERY -> "it has no-recovery=true, so a crash during a commit leaves rows locked";
            case XA -> "Backstop does not know how its driver ends a commit that is interrupted";
            case UNKNOWN -> "it names no type, so it may not be XA";
        }, "if a bean writes to it, it needs XA with recovery, connection validation and a socket timeout"));
    }
}
