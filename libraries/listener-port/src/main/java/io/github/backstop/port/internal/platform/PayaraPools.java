// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.platform;

import static io.github.backstop.port.internal.platform.PayaraBeans.ofKind;
import static io.github.backstop.port.internal.platform.PayaraBeans.property;
import static io.github.backstop.port.internal.platform.PayaraBeans.text;

import io.github.backstop.port.internal.platform.JdbcPool.Enlistment;
import java.util.List;

/** Reads Payara's JDBC connection pools. */
final class PayaraPools {

    private static final String TIMER_POOL = "__TimerPool";

    private PayaraPools() { }

    static List<JdbcPool> read(List<?> resources) {
        return ofKind(resources, "JdbcConnectionPool").map(PayaraPools::dataSource)
                // as installed, only the server's own timers use it
                .filter(source -> !source.name().equals(TIMER_POOL) || !source.className().contains(".h2.")).toList();
    }

    private static JdbcPool dataSource(Object pool) {
        Enlistment byType = text(pool, "ResType").equals("javax.sql.XADataSource") ? Enlistment.XA : Enlistment.LOCAL;
        return JdbcPool.of(text(pool, "Name"), text(pool, "DatasourceClassname"),
                Boolean.parseBoolean(text(pool, "NonTransactionalConnections")) ? Enlistment.NONE : byType,
                name -> property(pool, name));
    }
}
