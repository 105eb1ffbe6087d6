// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import static io.github.backstop.description.liberty.LibertyElements.LOCATION;
import static io.github.backstop.description.liberty.LibertyElements.SERVER;
import static io.github.backstop.description.liberty.LibertyElements.TYPE;
import static io.github.backstop.description.liberty.LibertyElements.attributes;

import io.github.backstop.description.application.LibertyFeatures;
import io.github.backstop.description.application.LibertyRecovery;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.DestinationPlan;
import io.github.backstop.description.plan.Installation;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.write.Dialect;
import io.github.backstop.description.write.LibertyBindings;
import io.github.backstop.description.write.ServerDataSources;
import io.github.backstop.description.write.ServerSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What Liberty needs for an installation. */
public final class LibertyObjects {
    private final Installation plan;
    private final Dialect dialect;

    LibertyObjects(Installation plan) {
        this.plan = plan;
        dialect = new Dialect(TargetServer.LIBERTY, plan);
    }

    /** Returns all objects, with the console. */
    public static List<ServerObject> of(Installation plan) {
        LibertyObjects objects = new LibertyObjects(plan);
        Set<String> features = objects.features();
        features.addAll(LibertyFeatures.ofConsole(plan.namespace()));
        return Stream.of(features.stream().map(name -> setting(LibertyElements.FEATURE + name, Map.of())),
                objects.systemProperties().stream(), objects.resources().stream(), Stream.of(objects.console()),
                objects.converted().stream().map(LibertyObjects::application)).flatMap(all -> all).toList();
    }

    Set<String> features() {
        return LibertyFeatures.choose(plan.namespace(), plan.origin().liberty().features(),
                converted().stream().map(application -> application.contents().apis()).toList(),
                converted().stream().flatMap(application -> application.modules().stream())
                        .anyMatch(one -> one.module().isWeb()),
                !plan.dataSources().isEmpty());
    }

    List<ServerObject> systemProperties() {
        return values(LibertyElements.SYSTEM_PROPERTY, plan.setup().runtime().propertiesOn(TargetServer.LIBERTY));
    }

    /** Returns what server.xml has between its features and its applications. */
    List<ServerObject> resources() {
        List<ServerObject> objects = new ArrayList<>(List.of(archive(Kind.ADAPTER, plan.namespace().adapter(),
                dialect.values(plan.adapter()))));
        ServerSettings.coreThreads(plan).ifPresent(threads ->
                objects.add(setting("executor", Map.of("coreThreads", threads))));
        Map<String, String> transaction = new TreeMap<>(LibertyRecovery.ATTRIBUTES);
        plan.setup().timeout(TargetServer.LIBERTY)
                .ifPresent(seconds -> transaction.put("totalTranLifetimeTimeout", seconds + "s"));
        objects.add(setting("transaction", transaction));
        objects.addAll(values(LibertyElements.JNDI_STRING, plan.setup().runtime().names()));
        plan.pools().forEach(pool -> objects.add(factory(pool)));
        boolean castable = ServerSettings.castsDestinations(plan);
        plan.destinations().forEach(destination -> objects.add(destination(destination, castable)));
        objects.addAll(ports());
        ServerDataSources.of(plan, TargetServer.LIBERTY).forEach(dataSource -> objects.add(dataSource(dataSource)));
        return objects;
    }

    ServerObject console() {
        return archive(Kind.CONSOLE, plan.namespace().adapter().replace(".rar", "-no-rar.ear"), Map.of());
    }

    List<ApplicationPlan> converted() {
        return plan.applications().stream().filter(one -> one.archive().isPresent()).toList();
    }

    static ServerObject application(ApplicationPlan application) {
        String file = application.fileName();
        return ServerObject.of(Kind.APPLICATION, file, attributes(LOCATION, Dialect.text(file),
                        LibertyElements.CLASS_PROVIDER,
                        application.contents().needsMqClient() ? LibertyElements.ADAPTER : ""))
                .withFiles(List.of(Path.of("apps", file)));
    }

    private static ServerObject archive(Kind kind, String file, Map<String, String> properties) {
        return object(kind, LibertyElements.ADAPTER, properties, LOCATION, SERVER + file)
                .withFiles(List.of(Path.of(file)));
    }

    private ServerObject factory(PoolPlan pool) {
        return object(Kind.FACTORY, pool.jndiName(), dialect.properties(pool), TYPE, pool.type(), LibertyElements.NAME,
                pool.name(), LibertyElements.POOL_SIZE, pool.maximum(), LibertyElements.TRANSACTIONS,
                pool.xa() ? "" : pool.transactions().toString(), LibertyElements.ID, keptId(pool.jndiName()));
    }

    private ServerObject destination(DestinationPlan destination, boolean castable) {
        return object(Kind.DESTINATION, destination.jndiName(), dialect.properties(destination, castable), TYPE,
                (castable ? LibertyElements.CASTABLE : "") + destination.type(), LibertyElements.ID,
                keptId(destination.jndiName()));
    }

    private List<ServerObject> ports() {
        Set<String> ofConvertedBeans = plan.ports().stream().flatMap(port -> port.beans().stream())
                .filter(bean -> !bean.application().isEmpty()).map(LibertyBindings::specificationId)
                .collect(Collectors.toSet());
        List<ServerObject> objects = new ArrayList<>();
        for (PortPlan port : plan.ports()) {
            objects.add(ServerObject.of(Kind.PORT, port.jndiName(), dialect.properties(port)));
            for (BeanBinding bean : port.beans()) {
                String id = LibertyBindings.specificationId(bean);
                // Liberty would merge an unused specification into that of the bean after which it is named.
                if (!bean.application().isEmpty() || !ofConvertedBeans.contains(id)) {
                    objects.add(ServerObject.of(Kind.ACTIVATION, id, dialect.activation(port, bean, plan.namespace())));
                }
            }
        }
        return objects;
    }

    private static ServerObject dataSource(DataSourcePlan dataSource) {
        List<String> jars = dataSource.jars().stream().map(DataSourcePlan.DriverJar::path).toList();
        return object(Kind.DATA_SOURCE, dataSource.jndiName(), dataSource.properties(), ServerObject.POOL_NAME,
                dataSource.name(), LibertyElements.CLASS, dataSource.className(), LibertyElements.XA,
                String.valueOf(dataSource.xa()), LibertyElements.DRIVERS,
                jars.stream().map(jar -> SERVER + jar).collect(Collectors.joining(", ")), LibertyElements.POOL_SIZE,
                dataSource.maximum() == 0 ? "" : String.valueOf(dataSource.maximum()), LibertyElements.ISOLATION,
                dataSource.isolation())
                .withFiles(jars.stream().map(Path::of).toList());
    }

    /** The other elements of a Liberty input may name it. */
    private String keptId(String jndiName) {
        return plan.origin().liberty().ids().getOrDefault(jndiName, "");
    }

    private static ServerObject object(Kind kind, String name, Map<String, String> properties, String... further) {
        Map<String, String> all = new LinkedHashMap<>(properties);
        all.putAll(attributes(further));
        return ServerObject.of(kind, name, all);
    }

    private static List<ServerObject> values(String prefix, Map<String, String> values) {
        return values.entrySet().stream()
                .map(one -> setting(prefix + one.getKey(), Map.of(LibertyElements.VALUE, one.getValue()))).toList();
    }

    private static ServerObject setting(String name, Map<String, String> properties) {
        return ServerObject.of(Kind.SETTING, name, properties);
    }
}
