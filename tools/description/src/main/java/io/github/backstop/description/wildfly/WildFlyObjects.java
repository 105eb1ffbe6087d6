// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.model.DefaultNames;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.DestinationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.write.Dialect;
import io.github.backstop.description.write.ServerDataSources;
import io.github.backstop.description.write.ServerSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All that a WildFly needs for an installation. JNDI names lack its prefix, and a variable is {@code env.NAME}. */
public final class WildFlyObjects {
    static final String ADAPTER = "backstop";
    static final String TIMEOUT = "transactionTimeout";
    static final String SYSTEM_PROPERTY = "system property ";
    static final String JNDI_STRING = "JNDI string ";

    static final String VALUE = "value";
    static final String TYPE = "type";
    static final String CLASS = "class";
    static final String POOL_SIZE = "poolSize";
    static final String TRANSACTION_SUPPORT = "transactionSupport";
    static final String SECURITY_APPLICATION = "securityApplication";
    static final String XA = "xa";
    static final String ISOLATION = "isolation";
    static final String VALIDATION = "validationQuery";
    static final String ENABLED = "enabled";

    private static final String JOURNAL = "backstop.journal.dataSource";
    /** The console's jboss-web.xml reads it. */
    private static final String CONSOLES_DEPENDENCY = "backstop-console.dependsOn";

    /** WildFly needs a javax.sql.DataSource. Most pooling classes are one as well, but these are not. */
    private static final Map<String, String> UNPOOLED = Map.of(
            "com.ibm.db2.jcc.DB2ConnectionPoolDataSource", "com.ibm.db2.jcc.DB2SimpleDataSource",
            "org.postgresql.ds.PGConnectionPoolDataSource", "org.postgresql.ds.PGSimpleDataSource");

    private final Installation plan;
    private final Dialect dialect;

    private WildFlyObjects(Installation plan) {
        this.plan = plan;
        dialect = new Dialect(TargetServer.WILDFLY, plan);
    }

    /** Returns them in the order of the native file. */
    public static List<ServerObject> of(Installation plan) {
        return new WildFlyObjects(plan).all();
    }

    private List<ServerObject> all() {
        List<ServerObject> objects = new ArrayList<>();
        plan.setup().timeout(TargetServer.WILDFLY).ifPresent(seconds -> objects.add(setting(TIMEOUT, "" + seconds)));
        Map<String, String> properties = plan.setup().runtime().propertiesOn(TargetServer.WILDFLY);
        if (properties.containsKey(JOURNAL)) {
            properties.put(JOURNAL, dialect.jndi(properties.get(JOURNAL)));
            properties.put(CONSOLES_DEPENDENCY, properties.get(JOURNAL));
        }
        properties.forEach((name, value) -> objects.add(setting(SYSTEM_PROPERTY + name, value)));
        plan.setup().runtime().names().forEach((name, value) -> objects.add(setting(JNDI_STRING + name(name), value)));
        objects.add(ServerObject.of(Kind.ADAPTER, ADAPTER, dialect.values(plan.adapter()))
                .withFiles(List.of(Path.of(plan.namespace().adapter()))));
        plan.pools().forEach(pool -> objects.add(factory(pool)));
        plan.ports().forEach(port -> objects.add(port(name(port.jndiName()), dialect.properties(port))));
        boolean castable = ServerSettings.castsDestinations(plan);
        plan.destinations().forEach(destination -> objects.add(destination(destination, castable)));
        ServerDataSources.of(plan, TargetServer.WILDFLY).forEach(source -> objects.add(dataSource(source)));
        if (plan.console()) {
            objects.add(archive(Kind.CONSOLE, consoleOf(plan.namespace()), ""));
        }
        plan.applications().stream().filter(application -> application.archive().isPresent())
                .forEach(application -> objects.add(archive(Kind.APPLICATION, application.fileName(), "apps/")));
        return objects;
    }

    static String consoleOf(Namespace edition) {
        return edition.adapter().replace(".rar", "-no-rar.ear");
    }

    static ServerObject setting(String name, String value) {
        return ServerObject.of(Kind.SETTING, name, Map.of(VALUE, value));
    }

    static ServerObject port(String name, Map<String, String> properties) {
        Map<String, String> plain = new LinkedHashMap<>(properties);
        plain.replaceAll((property, value) -> Resources.isLookup(property) ? JndiNames.plain(value) : value);
        return ServerObject.of(Kind.PORT, name, plain);
    }

    /** Leaves out the attributes that are empty. */
    static ServerObject object(Kind kind, String name, Map<String, String> attributes, Map<String, String> properties) {
        Map<String, String> all = new LinkedHashMap<>(attributes);
        all.values().removeIf(String::isEmpty);
        all.putAll(properties);
        return ServerObject.of(kind, name, all);
    }

    private String name(String jndiName) {
        return JndiNames.plain(Dialect.text(dialect.jndi(jndiName)));
    }

    /** Without a name of its own, a factory keeps the pool that a server has for it. */
    private ServerObject factory(PoolPlan pool) {
        String name = name(pool.jndiName());
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put(ServerObject.POOL_NAME, pool.name().equals(DefaultNames.ofPool(name)) ? "" : pool.name());
        attributes.put(TYPE, pool.type());
        attributes.put(TRANSACTION_SUPPORT, pool.transactions().toString());
        attributes.put(POOL_SIZE, pool.maximum());
        attributes.put(SECURITY_APPLICATION, pool.securityApplication() ? "true" : "");
        return object(Kind.FACTORY, name, attributes, dialect.properties(pool));
    }

    private ServerObject destination(DestinationPlan destination, boolean castable) {
        return object(Kind.DESTINATION, name(destination.jndiName()),
                Map.of(CLASS, (castable ? Resources.CASTABLE : "Backstop") + destination.type()),
                dialect.properties(destination, false));
    }

    private ServerObject dataSource(DataSourcePlan source) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put(ServerObject.POOL_NAME, source.name());
        attributes.put(XA, String.valueOf(source.xa()));
        attributes.put(CLASS, source.xa() ? source.className()
                : UNPOOLED.getOrDefault(source.className(), source.className()));
        attributes.put(POOL_SIZE, source.maximum() == 0 ? "" : String.valueOf(source.maximum()));
        attributes.put(ISOLATION, source.isolation());
        attributes.put(VALIDATION,
                source.validationTable().map(table -> "select 1 from " + table + " where 1 = 0").orElse(""));
        return object(Kind.DATA_SOURCE, name(source.jndiName()), attributes, source.properties())
                .withFiles(source.jars().stream().map(jar -> Path.of(jar.path())).toList());
    }

    private static ServerObject archive(Kind kind, String name, String directory) {
        return ServerObject.of(kind, name, Map.of()).withFiles(List.of(Path.of(directory + name)));
    }
}
