// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static io.github.backstop.platform.PayaraBeans.get;
import static io.github.backstop.platform.PayaraBeans.ofKind;
import static io.github.backstop.platform.PayaraBeans.text;

import io.github.backstop.platform.JdbcPool.Enlistment;
import java.util.ArrayList;
import java.util.List;

/**
 * The XA pools that Payara's recovery asks, without those that the server was installed with.
 *
 * @param foreign   the names of the pools whose branches Backstop does not check for the old node id
 * @param databases those of Backstop's data sources, as their crash markers name them
 */
public record PayaraXaPools(List<String> foreign, List<String> databases) {
    private static final String OWN_FACTORIES = "io.github.backstop.ra.outbound.";
    private static final String BUILT_IN_FACTORY = "jms/__defaultConnectionFactory";
    private static final String BUILT_IN_POOL = BUILT_IN_FACTORY + "-Connection-Pool";

    public static PayaraXaPools read() throws ReflectiveOperationException {
        List<Object> all = new ArrayList<>(PayaraSetup.resources());
        PayaraSetup.resourcesOfApplications().forEach(all::addAll);
        return of(all, PayaraSetup.service("com.sun.appserv.connectors.internal.api.ConnectorRuntime"));
    }

    /** @param all the resources of the domain, and of each application and module */
    static PayaraXaPools of(List<?> all, Object connectors) throws ReflectiveOperationException {
        // Every Payara has a default data source, so finding none means that the types were renamed.
        if (ofKind(all, "JdbcConnectionPool").findAny().isEmpty()) {
            throw new ClassNotFoundException("JdbcConnectionPool");
        }
        List<String> foreign = new ArrayList<>();
        List<String> databases = new ArrayList<>();
        for (JdbcPool pool : PayaraPools.read(all)) {
            if (pool.savesDecisions()) {
                databases.add(pool.database().exactName());
            } else if (pool.enlistment() == Enlistment.XA) {
                foreign.add(pool.name());
            }
        }
        for (Object pool : ofKind(all, "ConnectorConnectionPool").toList()) {
            boolean configured = PayaraSetup.resourcesOf(pool, all).anyMatch(resource -> !isAsInstalled(resource));
            if (configured && isForeignXa(pool, connectors)) {
                foreign.add(text(pool, "Name"));
            }
        }
        return new PayaraXaPools(foreign, databases);
    }

    /** A user can point the default factory at another pool. */
    private static boolean isAsInstalled(Object resource) {
        return text(resource, "JndiName").equals(BUILT_IN_FACTORY) && text(resource, "PoolName").equals(BUILT_IN_POOL);
    }

    /** An adapter can be deployed under any name, and a combined RAR has another provider's factories. */
    private static boolean isForeignXa(Object pool, Object connectors) throws ReflectiveOperationException {
        Object descriptor = connectors.getClass().getMethod("getConnectorDescriptor", String.class)
                .invoke(connectors, text(pool, "ResourceAdapterName"));
        Object outbound = get(descriptor, "OutboundResourceAdapter");
        String level = text(pool, "TransactionSupport");
        if (level.isEmpty()) {
            level = text(outbound, "TransSupport");
        }
        return level.equals("XATransaction")
                && !text(outbound, "ManagedConnectionFactoryImpl").startsWith(OWN_FACTORIES);
    }
}
