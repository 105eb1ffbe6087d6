// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.github.backstop.platform.JdbcPool.Enlistment;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PayaraPoolsTest {
    private static final Map<String, String> NEEDED = Map.of("URL", "jdbc:db2://db/shop", "serverName", "db",
            "PortNumber", "5", "databaseName", "shop", "User", "clerk", "userName", "other", "socketTimeout", "60",
            "stateDirectory", "/var/shop", "uniqueName", "shop", "xaProperties", "instanceName=a");

    private final List<String> read = new ArrayList<>();

    /** The getters of Payara's configuration beans. */
    public interface Bean {
        String getName();

        String getValue();

        String getPoolName();

        String getJndiName();

        String getDatasourceClassname();

        String getResType();

        String getNonTransactionalConnections();

        List<Bean> getProperty();

        String getResourceAdapterName();

        String getTransactionSupport();

        Bean getConnectorDescriptor(String adapter);

        Bean getOutboundResourceAdapter();

        String getTransSupport();

        String getManagedConnectionFactoryImpl();
    }

    public interface JdbcResource extends Bean { }

    public interface JdbcConnectionPool extends Bean { }

    public interface ConnectorResource extends Bean { }

    public interface ConnectorConnectionPool extends Bean { }

    /** Payara decrypts an alias at each read of a property's value. */
    @ParameterizedTest
    @ValueSource(strings = {JdbcPool.WRAPPER, JdbcPool.BACKSTOP_POSTGRESQL, JdbcPool.MARIADB})
    void readsNoSecretAndEachOtherValueOnce(String className) {
        Map<String, String> all = new HashMap<>(NEEDED);
        all.putAll(Map.of("Password", "secret", "accessToken", "secret"));
        List<Bean> properties = all.keySet().stream()
                .map(name -> bean(Bean.class, Map.of("Name", name, "Value", all.get(name)))).toList();

        List<JdbcPool> pools = PayaraPools.read(List.of(
                bean(JdbcResource.class, Map.of("PoolName", "shop", "JndiName", "jdbc/shop")),
                bean(JdbcConnectionPool.class, Map.of("Name", "shop", "DatasourceClassname", className,
                        "ResType", "javax.sql.XADataSource", "Property", properties))));

        assertThat(read).containsExactlyInAnyOrderElementsOf(NEEDED.keySet());
        assertThat(pools).extracting(JdbcPool::socketTimeout, pool -> pool.database().user())
                .containsExactly(tuple(true, "clerk"));
    }

    @ParameterizedTest
    @CsvSource({JdbcPool.WRAPPER + ", XADataSource, jdbc/shop, 0, 1",
        JdbcPool.BACKSTOP_POSTGRESQL + ", XADataSource, jdbc/shop, 0, 1",
        "org.h2.Source, XADataSource, jdbc/shop, 1, 0", "org.h2.Source, DataSource, jdbc/shop, 0, 0",
        "org.h2.Source, XADataSource, jdbc/__TimerPool, 0, 0"})
    void aDriversOwnXaPoolIsForeign(String className, String type, String jndiName, int foreign, int own)
            throws ReflectiveOperationException {
        List<Bean> properties = List.of(bean(Bean.class, Map.of("Name", "uniqueName", "Value", "shop")),
                bean(Bean.class, Map.of("Name", "URL", "Value", "jdbc:h2:/lib/databases/ejbtimer")));

        PayaraXaPools pools = PayaraXaPools.of(List.of(
                bean(JdbcResource.class, Map.of("PoolName", "shop", "JndiName", jndiName)),
                bean(JdbcConnectionPool.class, Map.of("Name", "shop", "DatasourceClassname", className,
                        "ResType", "javax.sql." + type, "Property", properties))), new Object());

        assertThat(pools.foreign()).hasSize(foreign);
        assertThat(pools.databases()).hasSize(own);
    }

    @ParameterizedTest
    @CsvSource({"io.github.backstop.ra.outbound.Factory, XATransaction, XATransaction, jms/a, a, 0",
        "other.Factory, XATransaction, XATransaction, jms/a, a, 1", "other.Factory, XATransaction, '', jms/a, a, 1",
        "other.Factory, XATransaction, LocalTransaction, jms/a, a, 0", "other.Factory, NoTransaction, '', jms/a, a, 0",
        "other.Factory, XATransaction, '', jms/__defaultConnectionFactory, a, 1",
        "other.Factory, XATransaction, '', jms/a, jms/__defaultConnectionFactory-Connection-Pool, 1",
        "other.Factory, XATransaction, '', jms/__defaultConnectionFactory, "
                + "jms/__defaultConnectionFactory-Connection-Pool, 0"})
    void anotherAdaptersXaPoolIsForeign(String factory, String ofAdapter, String ofPool, String jndiName, String name,
            int foreign) throws ReflectiveOperationException {
        Bean outbound = bean(Bean.class, Map.of("TransSupport", ofAdapter, "ManagedConnectionFactoryImpl", factory));
        Bean descriptor = bean(Bean.class, Map.of("OutboundResourceAdapter", outbound));

        PayaraXaPools pools = PayaraXaPools.of(List.of(bean(JdbcConnectionPool.class, Map.of("Name", "H2Pool")),
                bean(ConnectorResource.class, Map.of("PoolName", name, "JndiName", jndiName)),
                bean(ConnectorConnectionPool.class, Map.of("Name", name, "TransactionSupport", ofPool))),
                bean(Bean.class, Map.of("ConnectorDescriptor", descriptor)));

        assertThat(pools.foreign()).hasSize(foreign);
    }

    @ParameterizedTest
    @CsvSource({"'', XA", "5432, XA", "6000, XA_WITHOUT_RECOVERY"})
    void theDomainsPoolRecoversAnApplicationsHoweverTheyGiveTheDefaultPort(String port, Enlistment expected) {
        JdbcPool ofDomain = JdbcPool.of("jdbc/shop", JdbcPool.BACKSTOP_POSTGRESQL, Enlistment.XA,
                Map.of("url", "jdbc:postgresql://db/shop"));
        JdbcPool ofApplication = JdbcPool.of("java:app/shop", JdbcPool.BACKSTOP_POSTGRESQL, Enlistment.XA,
                Map.of("serverName", "db", "portNumber", port, "databaseName", "shop"));

        assertThat(ofApplication.recoveredThrough(List.of(ofDomain)).enlistment()).isEqualTo(expected);
    }

    @Test
    void poolsOfUnknownTypesAreNotTakenForNone() {
        assertThatThrownBy(() -> PayaraXaPools.of(List.of(bean(Bean.class, Map.of())), new Object()))
                .hasMessage("JdbcConnectionPool");
    }

    private Bean bean(Class<? extends Bean> type, Map<String, Object> values) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, none) -> {
            if (method.getName().equals("getValue")) {
                read.add((String) values.get("Name"));
            }
            return values.get(method.getName().substring("get".length()));
        }));
    }
}
