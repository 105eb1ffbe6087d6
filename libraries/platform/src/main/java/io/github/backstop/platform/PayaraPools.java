// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static io.github.backstop.platform.PayaraBeans.ofKind;
import static io.github.backstop.platform.PayaraBeans.property;
import static io.github.backstop.platform.PayaraBeans.text;

import io.github.backstop.platform.JdbcPool.Enlistment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the JDBC connection pools of Payara or GlassFish. */
final class PayaraPools {

    private static final Set<String> BUILT_IN_RESOURCES = Set.of("jdbc/__default", "jdbc/__TimerPool");
    private static final Pattern BUILT_IN_DATABASE =
            Pattern.compile(".*/lib/databases/(ejbtimer|embedded_default)(;.*)?|sun-appserv-samples");

    private PayaraPools() { }

    /** @param resources all pools, and the resources that are in force on this instance */
    static List<JdbcPool> read(List<?> resources) {
        Map<String, List<String>> jndiNames = ofKind(resources, "JdbcResource").collect(Collectors.groupingBy(
                resource -> text(resource, "PoolName"),
                Collectors.mapping(resource -> text(resource, "JndiName"), Collectors.toList())));
        return ofKind(resources, "JdbcConnectionPool").filter(pool -> jndiNames.containsKey(text(pool, "Name")))
                .filter(pool -> !isAsInstalled(pool, jndiNames.get(text(pool, "Name"))))
                .map(pool -> pool(pool, jndiNames.get(text(pool, "Name")))).toList();
    }

    private static boolean isAsInstalled(Object pool, List<String> jndiNames) {
        return BUILT_IN_RESOURCES.containsAll(jndiNames)
                && BUILT_IN_DATABASE.matcher(property(pool, "url") + property(pool, "databaseName")).matches();
    }

    private static JdbcPool pool(Object pool, List<String> jndiNames) {
        String className = text(pool, "DatasourceClassname");
        boolean xa = text(pool, "ResType").equals("javax.sql.XADataSource");
        Enlistment byType = xa ? Enlistment.XA : Enlistment.LOCAL;
        PayaraProperties properties = new PayaraProperties(pool);
        return JdbcPool.of(text(pool, "Name"), jndiNames, className,
                Boolean.parseBoolean(text(pool, "NonTransactionalConnections")) ? Enlistment.NONE : byType,
                properties.read(JdbcPool::needs), xa ? PayaraPoolMistakes.of(className, properties) : List.of());
    }
}
