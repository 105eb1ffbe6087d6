// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import static io.github.backstop.description.wildfly.WildFlyObjects.TRANSACTION_SUPPORT;

import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The operations for some changes, in the order that a running server needs. A bean finds only a port whose batch has
 * ended, and only a factory or destination whose adapter was activated since.
 */
final class Update {
    private final Configuration configuration;
    private final DriverModules modules;
    private final Deployments deployments;
    private final PortProperties ports;
    private final Work work;
    private final Map<String, String> adapterBefore;
    private final Map<String, String> adapterAfter;
    private final Set<String> levels = new HashSet<>();
    private final Set<String> objectNames = new HashSet<>();
    private final Set<ServerObject.Id> changed = new HashSet<>();

    private final List<String> resources = new ArrayList<>();
    private final Set<String> activations = new LinkedHashSet<>();
    private final List<String> archives = new ArrayList<>();

    /**
     * Also installs the modules of the drivers, which nothing uses until the operations have run.
     *
     * @param own the objects of the file
     */
    Update(Configuration configuration, DriverModules modules, Deployments deployments, Work work,
           Set<ServerObject.Id> own) throws IOException, RefusedException {
        this.configuration = configuration;
        this.modules = modules;
        this.deployments = deployments;
        this.work = work;
        ports = new PortProperties(configuration);
        Optional<Change> adapter = work.changes().stream().filter(one -> one.object().kind() == Kind.ADAPTER).findAny();
        adapterAfter = work.objects().stream().filter(object -> object.kind() == Kind.ADAPTER).findAny()
                .map(ServerObject::properties).orElse(Map.of());
        adapterBefore = adapter.flatMap(Change::before).map(ServerObject::properties).orElse(adapterAfter);
        Resources.ADAPTERS.keySet().stream().filter(level -> configuration.adapter(level).isPresent())
                .forEach(levels::add);
        configuration.adminObjects().values().forEach(object -> objectNames.add(object.get("pool-name")));
        work.changes().forEach(change -> changed.add(change.object().id()));
        if (work.restart()) {
            removeEmptiedPorts();
            // A value that stays on a port's object would need another restart when it changes.
            work.objects().stream().filter(object -> object.kind() == Kind.PORT && own.contains(object.id())
                    && !changed.contains(object.id()))
                    .forEach(port -> port(new Change(Optional.of(port), Optional.of(port), false)));
        }
        for (Change change : work.changes()) {
            take(change);
        }
        if (!adapterBefore.equals(adapterAfter)) {
            renewInheritedLogins();
        }
    }

    /** Returns whether a port's beans must be activated again, because they read these values only then. */
    static boolean rebinds(Change port) {
        boolean wasUnnamed = port.before().orElseThrow().property(ServerObject.PORT_NAME).isEmpty();
        return port.properties().stream().anyMatch(name -> Resources.isLookup(name) || name.equals("queueName")
                || (name.equals(ServerObject.PORT_NAME) && !wasUnnamed));
    }

    /** Also undeploys the applications that go. */
    List<String> resources() {
        return resources;
    }

    List<String> activations() {
        return List.copyOf(activations);
    }

    List<String> archives() {
        return archives;
    }

    private void take(Change change) throws IOException, RefusedException {
        switch (change.object().kind()) {
            case SETTING -> setting(change);
            case ADAPTER -> adapter(change);
            case FACTORY -> factory(change);
            case DESTINATION -> destination(change);
            case PORT -> port(change);
            case DATA_SOURCE -> dataSource(change);
            case CONSOLE, APPLICATION -> archive(change, change.object().name());
            default -> throw new IllegalArgumentException("WildFly has no " + change.object().kind());
        }
    }

    private void setting(Change change) {
        Resource setting = Resources.setting(change.object());
        if (change.isAddition()) {
            resources.addAll(Resources.addSetting(change.object()));
        } else if (!change.isRemoval()) {
            resources.addAll(setting.changesFrom(Resources.setting(change.before().orElseThrow())));
        } else if (change.object().name().equals(WildFlyObjects.TIMEOUT)) {
            resources.addAll(new Resource(setting.address(), Map.of()).changesFrom(setting));
        } else {
            resources.add(setting.remove());
        }
    }

    private void adapter(Change change) throws RefusedException {
        if (change.isRemoval()) {
            throw new RefusedException("install does not remove Backstop's adapter.");
        }
        for (String level : levels) {
            Map<String, String> stored = Configuration.properties(configuration.adapter(level).orElseThrow());
            if (level.equals(Resources.MAIN) || !change.properties().isEmpty()) {
                resources.addAll(Resources.adapter(level, adapterAfter).changesFrom(Resources.adapter(level, stored)));
            }
        }
        requireAdapter(Resources.MAIN);
        archive(change, Resources.RAR);
    }

    private void requireAdapter(String level) {
        if (levels.add(level)) {
            resources.addAll(Resources.adapter(level, adapterAfter).add());
        }
    }

    private void activate(String level) {
        activations.add(Resources.adapterAddress(level) + ":activate");
    }

    private void factory(Change change) {
        Optional<XmlElement> stored = change.before().map(before ->
                configuration.factories(before.property(TRANSACTION_SUPPORT)).get(before.name()));
        String name = stored.map(factory -> factory.get("pool-name")).orElse(Resources.poolName(change.object()));
        change.after().map(after -> after.property(TRANSACTION_SUPPORT)).ifPresent(level -> {
            requireAdapter(level);
            activate(level);
        });
        replace(change.before().map(before -> Resources.factory(before, name, adapterBefore)), stored,
                change.after().map(after -> Resources.factory(after, name, adapterAfter)));
    }

    /** Recovery has a copy of the login that a factory inherits. */
    private void renewInheritedLogins() {
        configuration.factories(Resources.MAIN).forEach((name, stored) -> work.objects().stream()
                .filter(object -> object.kind() == Kind.FACTORY && object.name().equals(name))
                .filter(factory -> !changed.contains(factory.id()))
                .forEach(factory -> resources.addAll(Resources.factory(factory, stored.get("pool-name"), adapterAfter)
                        .changesFrom(Resources.factory(factory, stored.get("pool-name"), adapterBefore)))));
    }

    private void destination(Change change) {
        Optional<XmlElement> stored = change.before().map(before -> configuration.adminObjects().get(before.name()));
        String name = stored.map(object -> object.get("pool-name"))
                .orElseGet(() -> Resources.freeName(change.object().name(), objectNames));
        replace(change.before().map(before -> Resources.adminObject(before, name)), stored,
                change.after().map(after -> Resources.adminObject(after, name)));
        activate(Resources.MAIN);
    }

    /** Changes a resource in its place where it can, which keeps the attributes that an administrator has added. */
    private void replace(Optional<Resource> before, Optional<XmlElement> stored, Optional<Resource> after) {
        if (before.isPresent() && after.isPresent() && before.get().address().equals(after.get().address())) {
            resources.addAll(after.get().changesFrom(
                    before.get().withProperties(Configuration.properties(stored.orElseThrow()))));
            return;
        }
        before.ifPresent(old -> resources.add(old.remove()));
        after.ifPresent(wanted -> resources.addAll(wanted.add()));
    }

    private void port(Change change) {
        ServerObject object = change.object();
        Optional<XmlElement> stored = Optional.ofNullable(configuration.adminObjects().get(object.name()))
                .filter(PortProperties::isPort);
        String name = stored.map(port -> port.get("pool-name")).orElseGet(() -> Resources.freeName(
                object.properties().getOrDefault(ServerObject.PORT_NAME, object.name()), objectNames));
        Resource port = Resources.adminObject(object, name);
        Resource empty = port.withProperties(Map.of());
        Map<String, String> properties = stored.map(Configuration::properties).orElse(Map.of());
        if (change.isRemoval()) {
            // Until the new archive is deployed, the old one's bean needs its port.
            (work.restart() ? resources : archives).addAll(ports.store(empty, name, properties, false));
            if (work.restart()) {
                resources.add(port.remove());
            }
            return;
        }
        if (stored.isEmpty()) {
            resources.addAll(empty.add());
        }
        resources.addAll(ports.store(port, name, properties, work.restart()));
        if (!change.isAddition() && rebinds(change)) {
            activate(Resources.MAIN);
        }
    }

    private void removeEmptiedPorts() {
        configuration.adminObjects().forEach((name, object) -> {
            if (PortProperties.isEmptied(object, configuration)
                    && !changed.contains(new ServerObject.Id(Kind.PORT, name))) {
                resources.add(Resources.adminObject(WildFlyObjects.port(name, Map.of()), object.get("pool-name"))
                        .remove());
            }
        });
    }

    private void dataSource(Change change) throws IOException, RefusedException {
        Optional<XmlElement> stored = change.before().map(before -> configuration.dataSources().get(before.name()));
        String oldDriver = stored.map(source -> source.textOf("driver")).orElse("");
        boolean newJars = change.isAddition() || (change.filesChanged() && !change.isRemoval());
        String driver = newJars ? installDriver(change.object(), oldDriver) : oldDriver;
        replace(change.before().map(before -> asStored(Resources.dataSource(before, oldDriver), stored.orElseThrow())),
                stored, change.after().map(after -> Resources.dataSource(after, driver)));
    }

    /** The login can also be among the properties, from where it then moves. */
    private static Resource asStored(Resource source, XmlElement stored) {
        Map<String, String> attributes = new LinkedHashMap<>(source.attributes());
        Stream.of("user-name", "password").filter(name -> Configuration.value(stored, "security", name).isEmpty())
                .forEach(attributes::remove);
        return new Resource(source.address(), attributes, source.propertyType(), source.properties());
    }

    /** The driver has the pool's name. One of another name stays, because other data sources may use it. */
    private String installDriver(ServerObject source, String oldDriver) throws IOException, RefusedException {
        String name = Resources.poolName(source);
        Optional<String> present = configuration.driverModule(name);
        if (present.isPresent() && !DriverModules.isOwn(present.get()) && !name.equals(oldDriver)) {
            throw new RefusedException("WildFly has another JDBC driver with the name " + name + ", which the data "
                    + "source " + source.name() + " needs for its own. Rename that driver.");
        }
        String module = modules.install(name, source.files());
        if (!present.equals(Optional.of(module))) {
            Resource driver = Resources.driver(name, module);
            present.ifPresent(old -> resources.add(driver.remove()));
            resources.addAll(driver.add());
        }
        return name;
    }

    private void archive(Change change, String name) throws RefusedException {
        ServerObject object = change.object();
        boolean enabled = !object.property(WildFlyObjects.ENABLED).equals("false");
        if (change.isRemoval()) {
            resources.add(Deployments.address(name) + ":remove");
        } else if (change.filesChanged() || !deployments.has(name)) {
            Path file = object.files().stream().findFirst()
                    .orElseThrow(() -> new RefusedException("There is no copy of " + name + " to deploy."));
            archives.add(deployments.deploy(name, file, enabled));
        } else if (enabled != deployments.isEnabled(name)) {
            archives.add(Deployments.address(name) + (enabled ? ":deploy" : ":undeploy"));
        }
    }
}
