// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.payara.Settings.Service;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads a domain's objects from its files, and spells them as {@link PayaraObjects} does. */
final class DomainReader {
    private final Domain domain;
    private final DomainXml xml;
    private final List<Deployment> deployments;
    /** The file's form of each object, and then the recorded ones. */
    private final Map<ServerObject.Id, List<ServerObject>> known;
    private final Map<String, String> variablesByAlias = new HashMap<>();

    DomainReader(Domain domain, List<ServerObject> known) throws IOException {
        this.domain = domain;
        xml = domain.xml();
        deployments = Deployment.all(domain, xml);
        this.known = known.stream().collect(Collectors.groupingBy(ServerObject::id, LinkedHashMap::new,
                Collectors.toList()));
        known.stream().flatMap(object -> object.properties().values().stream())
                .flatMap(value -> References.whole(value).stream())
                .forEach(name -> variablesByAlias.putIfAbsent(Aliases.reference(name), References.to(name)));
    }

    List<ServerObject> objects() throws IOException {
        Map<ServerObject.Id, ServerObject> found = new LinkedHashMap<>();
        for (List<ServerObject> forms : known.values()) {
            find(forms).ifPresent(object -> found.put(object.id(), object));
        }
        ofTheAdapter().forEach(object -> found.put(object.id(), object));
        List<Deployment> others = new ArrayList<>(deployments);
        found.values().forEach(object -> Deployment.of(object, deployments).ifPresent(others::remove));
        for (Deployment other : others) {
            if (other.kind() == Kind.APPLICATION && other.usesTheAdapter()) {
                ServerObject application = deployed(Kind.APPLICATION, other.fileName(), other);
                found.putIfAbsent(application.id(), application);
            }
        }
        return found.values().stream().map(this::spelt).toList();
    }

    private List<ServerObject> ofTheAdapter() {
        List<ServerObject> objects = new ArrayList<>();
        for (Resource resource : xml.resources(ResourceType.CONNECTOR_RESOURCE)) {
            xml.connectorPool(resource.name())
                    .filter(pool -> pool.attribute(Attribute.POOL_ADAPTER).equals(ObjectResources.ADAPTER))
                    .ifPresent(pool -> objects.add(ObjectResources.factory(resource.name(), pool)));
        }
        xml.resources(ResourceType.ADMIN_OBJECT).stream()
                .filter(object -> object.attribute(Attribute.OBJECT_ADAPTER).equals(ObjectResources.ADAPTER))
                .map(ObjectResources::administered).forEach(objects::add);
        return objects;
    }

    private Optional<ServerObject> find(List<ServerObject> forms) throws IOException {
        ServerObject object = forms.get(0);
        String name = object.name();
        return switch (object.kind()) {
            case SETTING -> setting(forms);
            case ADAPTER -> adapter(object);
            case DRIVER -> Optional.of(new DomainFiles(domain).library(name)).filter(Files::exists)
                    .map(jar -> ServerObject.of(Kind.DRIVER, name, Map.of()).withFiles(List.of(jar)));
            case DATA_SOURCE -> xml.jdbcPool(name).map(pool -> ObjectResources.dataSource(name, pool));
            case CONSOLE -> console(object);
            case APPLICATION -> Deployment.of(object, deployments).map(one -> deployed(Kind.APPLICATION, name, one));
            case FACTORY, DESTINATION, PORT, ACTIVATION -> Optional.empty();
        };
    }

    private Optional<ServerObject> adapter(ServerObject object) throws IOException {
        Optional<Deployment> adapter = Deployment.of(object, deployments);
        if (adapter.isEmpty()) {
            return Optional.empty();
        }
        List<Path> files = DomainFiles.currentArchive(adapter.get()).stream().toList();
        return Optional.of(ServerObject.of(Kind.ADAPTER, object.name(), xml.resource(ResourceType.ADAPTER_CONFIG,
                ObjectResources.ADAPTER).map(Resource::properties).orElse(Map.of())).withFiles(files));
    }

    private Optional<ServerObject> console(ServerObject object) throws IOException {
        Optional<Deployment> console = Deployment.of(object, deployments);
        if (console.isEmpty() || !console.get().fileName().endsWith(".war")) {
            return console.map(ear -> deployed(Kind.CONSOLE, object.name(), ear));
        }
        return Optional.of(ServerObject.of(Kind.CONSOLE, object.name(), Map.of())
                .withFiles(DomainFiles.currentArchive(console.get()).stream().toList()));
    }

    private static ServerObject deployed(Kind kind, String name, Deployment deployment) {
        return ServerObject.of(kind, name, Map.of()).withFiles(deployment.archive().stream().toList());
    }

    private Optional<ServerObject> setting(List<ServerObject> forms) {
        ServerObject setting = forms.get(0);
        Optional<Service> service = Service.of(setting);
        if (service.isPresent()) {
            ServerObject found = service.get().with(service.get().valueIn(xml));
            boolean isDefault = Settings.value(found).equals(service.get().defaultValue);
            return Optional.of(found).filter(any -> !isDefault
                    || forms.stream().anyMatch(form -> form.properties().equals(found.properties())));
        }
        Optional<String> option = Settings.jvmOptionName(setting);
        if (option.isPresent()) {
            return Settings.inJvmOptions(xml, option.get()).map(value -> Settings.jvmOption(option.get(), value));
        }
        Optional<String> property = Settings.systemPropertyName(setting);
        if (property.isPresent()) {
            return valueOf(property.get()).map(value -> Settings.systemProperty(property.get(), value));
        }
        return Settings.jndiStringName(setting).flatMap(name -> xml.resource(ResourceType.CUSTOM_RESOURCE, name))
                .map(string -> Settings.jndiString(string.name(), string.properties().getOrDefault("value", "")));
    }

    private Optional<String> valueOf(String systemProperty) {
        return Optional.ofNullable(xml.systemProperties().get(systemProperty))
                .or(() -> Settings.inJvmOptions(xml, systemProperty));
    }

    private ServerObject spelt(ServerObject found) {
        List<ServerObject> forms = known.getOrDefault(found.id(), List.of());
        Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        forms.forEach(form -> form.properties().keySet().forEach(name -> names.putIfAbsent(name, name)));
        Map<String, String> properties = new LinkedHashMap<>();
        // The parts of a port's otherProperties need their exact names, so a wrong case must show.
        found.properties().forEach((name, value) -> properties.put(
                found.kind() == Kind.PORT ? name : names.getOrDefault(name, name),
                variablesByAlias.getOrDefault(value, value)));
        String defaultSize = Attribute.MAXIMUM_SIZE.defaultValue;
        if (forms.stream().noneMatch(form -> form.property(ObjectResources.POOL_SIZE).equals(defaultSize))) {
            properties.remove(ObjectResources.POOL_SIZE, defaultSize);
        }
        if (found.kind() == Kind.FACTORY && !names.containsKey(ServerObject.POOL_NAME)) {
            properties.remove(ServerObject.POOL_NAME);
        }
        Set<String> secret = properties.keySet().stream().filter(name -> mayBeSecret(name, properties.get(name), forms))
                .collect(Collectors.toSet());
        return found.withProperties(properties).withSecret(secret);
    }

    /** The server may have a value in clear text where the file has a variable, or inside a URL or a list. */
    private static boolean mayBeSecret(String name, String value, List<ServerObject> forms) {
        if (forms.stream().anyMatch(form -> form.property(name).equals(value))) {
            return false;
        }
        boolean urlWithOptions = name.matches("(?i).*url") && value.matches(".*[?;@].*");
        return forms.stream().anyMatch(form -> form.property(name).contains("${")) || urlWithOptions
                || name.matches("(?i).*(password|secret|properties|init)");
    }
}
