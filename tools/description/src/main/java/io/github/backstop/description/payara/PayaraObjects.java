// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import static io.github.backstop.description.payara.ObjectResources.CLASS;
import static io.github.backstop.description.payara.ObjectResources.POOL_SIZE;
import static io.github.backstop.description.payara.ObjectResources.TYPE;

import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.model.DefaultNames;
import io.github.backstop.description.payara.Settings.Service;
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
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** All that a Payara needs for an installation. A variable is spelt <code>${ENV=NAME}</code>. */
public final class PayaraObjects {
    private final Installation plan;
    private final Dialect dialect;

    private PayaraObjects(Installation plan) {
        this.plan = plan;
        dialect = new Dialect(TargetServer.PAYARA, plan);
    }

    /** Returns them in the order of the native file. */
    public static List<ServerObject> of(Installation plan) {
        return new PayaraObjects(plan).all();
    }

    private List<ServerObject> all() {
        List<ServerObject> objects = new ArrayList<>(settings());
        objects.add(withFile(Kind.ADAPTER, ObjectResources.ADAPTER, "backstop.rar")
                .withProperties(dialect.values(plan.adapter())));
        Stream.concat(plan.pools().stream(), ServerSettings.recoveryPools(plan))
                .forEach(pool -> objects.add(factory(pool)));
        boolean castable = ServerSettings.castsDestinations(plan);
        plan.destinations().forEach(destination -> objects.add(destination(destination, castable)));
        plan.ports().forEach(port ->
                objects.add(object(Kind.PORT, port.jndiName(), Map.of(), dialect.properties(port))));
        ServerDataSources.jars(plan).forEach(jar ->
                objects.add(withFile(Kind.DRIVER, Path.of(jar.path()).getFileName().toString(), jar.path())));
        ServerDataSources.of(plan, TargetServer.PAYARA).forEach(source -> objects.add(dataSource(source)));
        plan.setup().runtime().names().forEach((name, value) ->
                objects.add(Settings.jndiString(Dialect.text(name), value)));
        if (plan.console()) {
            objects.add(withFile(Kind.CONSOLE, "console", "backstop-no-rar.ear"));
        }
        plan.applications().stream().filter(application -> application.archive().isPresent()).forEach(application ->
                objects.add(withFile(Kind.APPLICATION, application.fileName(), "apps/" + application.fileName())));
        return objects;
    }

    private List<ServerObject> settings() {
        List<ServerObject> settings = new ArrayList<>(List.of(Service.RECOVERY.with("true")));
        plan.setup().timeout(TargetServer.PAYARA)
                .ifPresent(seconds -> settings.add(Service.TIMEOUT.with(seconds.toString())));
        // By default Payara shows an adapter's classes only to applications that have a reference to it.
        if (plan.applications().stream().anyMatch(application -> application.contents().needsMqClient())) {
            settings.add(Service.CLASS_LOADING.with("global"));
        }
        settings.add(Settings.jvmOption(Settings.RESYNCH_TIMEOUT, "0"));
        plan.setup().runtime().propertiesOn(TargetServer.PAYARA)
                .forEach((name, value) -> settings.add(Settings.systemProperty(name, value)));
        return settings;
    }

    /** Without a name of its own, a factory keeps the pool that a server has for it, such as the first port's. */
    private ServerObject factory(PoolPlan pool) {
        String jndiName = dialect.jndi(pool.jndiName());
        Map<String, String> attributes = new LinkedHashMap<>();
        if (!pool.name().equals(DefaultNames.ofPool(jndiName))) {
            attributes.put(ServerObject.POOL_NAME, pool.name());
        }
        attributes.put(TYPE, pool.type());
        attributes.put(ObjectResources.TRANSACTION_SUPPORT, pool.transactions().toString());
        attributes.put(POOL_SIZE, pool.maximum());
        return object(Kind.FACTORY, jndiName, attributes, dialect.properties(pool));
    }

    private ServerObject destination(DestinationPlan destination, boolean castable) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put(TYPE, castable ? "Destination" : destination.type());
        attributes.put(CLASS, castable ? "io.github.backstop.ra.BackstopMQ" + destination.type() : "");
        return object(Kind.DESTINATION, dialect.jndi(destination.jndiName()), attributes,
                dialect.properties(destination, false));
    }

    private ServerObject dataSource(DataSourcePlan source) {
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put(ServerObject.POOL_NAME, source.name());
        attributes.put(TYPE, source.type());
        attributes.put(CLASS, source.className());
        attributes.put(POOL_SIZE, source.maximum() == 0 ? "" : String.valueOf(source.maximum()));
        attributes.put(ObjectResources.VALIDATION_TABLE, source.validationTable().orElse(""));
        attributes.put(ObjectResources.ISOLATION,
                source.isolation().replace("TRANSACTION_", "").replace('_', '-').toLowerCase(Locale.ROOT));
        return object(Kind.DATA_SOURCE, dialect.jndi(source.jndiName()), attributes, source.properties());
    }

    private static ServerObject object(Kind kind, String jndiName, Map<String, String> attributes,
            Map<String, String> properties) {
        return ObjectResources.object(kind, Dialect.text(jndiName), attributes, properties);
    }

    private static ServerObject withFile(Kind kind, String name, String file) {
        return ServerObject.of(kind, name, Map.of()).withFiles(List.of(Path.of(file)));
    }
}
