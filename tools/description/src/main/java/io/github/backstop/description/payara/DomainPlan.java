// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What some work means for a domain as it is now: the resources in its spelling, and the variables that it reads. */
record DomainPlan(Domain domain, DomainXml xml, Aliases aliases, Work work) {

    static DomainPlan of(Domain domain, Work work) throws IOException {
        return new DomainPlan(domain, domain.xml(), new Aliases(domain, work.variables()), work);
    }

    /** Returns the object's resources as domain.xml is to have them. */
    List<Resource> resources(ServerObject object) {
        return withVariables(object).stream().map(resource -> resource.withValues(aliases::spell)).toList();
    }

    private List<Resource> withVariables(ServerObject object) {
        Optional<Resource> stored = switch (object.kind()) {
            case FACTORY -> xml.connectorPool(object.name());
            case DATA_SOURCE -> xml.jdbcPool(object.name());
            case PORT -> xml.resource(ResourceType.ADMIN_OBJECT, object.name())
                    .filter(one -> ObjectResources.administered(one).kind() == Kind.PORT);
            default -> Optional.empty();
        };
        return ObjectResources.of(object, stored);
    }

    /** Returns the variables that are kept as aliases. */
    List<String> aliased() {
        return work.objects().stream().flatMap(object -> withVariables(object).stream())
                .flatMap(resource -> resource.properties().values().stream())
                .filter(value -> !aliases.spell(value).equals(value))
                .flatMap(value -> References.whole(value).stream()).distinct().toList();
    }

    /** Returns the variables for the server's environment: those that it reads, and those that serve nothing else. */
    Map<String, String> environment(References references, Set<String> alreadyThere) {
        List<String> aliased = aliased();
        String operator = work.variables().get(Work.OPERATOR_PASSWORD);
        Map<String, String> values = new HashMap<>();
        work.variables().forEach((name, value) -> {
            boolean keptElsewhere = aliased.contains(name) || aliases.has(name) || value.equals(operator)
                    || Settings.ofVariable(name).isPresent();
            if (references.all().contains(name) || alreadyThere.contains(name) || !(keptElsewhere || value.isEmpty())) {
                values.put(name, value);
            }
        });
        return values;
    }

    /** Returns the unchanged objects that read a variable from the environment and are to read its alias, or back. */
    List<ServerObject> respelt() {
        Set<ServerObject.Id> changed = work.changes().stream().map(change -> change.object().id())
                .collect(Collectors.toSet());
        return work.objects().stream().filter(object -> !changed.contains(object.id()) && isRespelt(object)).toList();
    }

    private boolean isRespelt(ServerObject object) {
        for (Resource wanted : withVariables(object)) {
            Map<String, String> stored = xml.resource(wanted.type(), wanted.name()).map(Resource::properties)
                    .orElse(Map.of());
            if (wanted.properties().entrySet().stream().anyMatch(property ->
                    References.whole(property.getValue()).isPresent() && stored.containsKey(property.getKey())
                            && !stored.get(property.getKey()).equals(aliases.spell(property.getValue())))) {
                return true;
            }
        }
        return false;
    }

    /** Returns what these objects will read from the environment. */
    References referencesOf(List<ServerObject> objects) throws IOException {
        References references = new References();
        for (ServerObject object : objects) {
            resources(object).forEach(resource -> resource.properties().values().forEach(references::add));
            Settings.systemPropertyName(object).ifPresent(name -> references.add(Settings.value(object)));
            for (Path archive : object.kind() == Kind.APPLICATION ? object.files() : List.<Path>of()) {
                references.addArchive(archive);
            }
        }
        return references;
    }

    /** Returns what the whole domain will read from the environment, with the parts that Backstop does not know. */
    References references() throws IOException {
        References references = referencesOf(work.objects());
        references.add(xml.configurationText());
        List<ServerObject> own = Stream.concat(work.objects().stream(), work.changes().stream().map(Change::object))
                .toList();
        Set<List<Object>> ownResources = own.stream().flatMap(object -> withVariables(object).stream())
                .map(resource -> List.<Object>of(resource.type(), resource.name())).collect(Collectors.toSet());
        Stream.of(ResourceType.values()).flatMap(type -> xml.resources(type).stream())
                .filter(resource -> !ownResources.contains(List.of(resource.type(), resource.name())))
                .forEach(resource -> resource.properties().values().forEach(references::add));
        Map<String, String> otherProperties = new HashMap<>(xml.systemProperties());
        own.forEach(object -> Settings.systemPropertyName(object).ifPresent(otherProperties::remove));
        otherProperties.values().forEach(references::add);
        List<Deployment> all = Deployment.all(domain, xml);
        List<Deployment> others = new ArrayList<>(all);
        own.forEach(object -> Deployment.of(object, all).ifPresent(others::remove));
        for (Deployment other : others) {
            if (other.kind() == Kind.APPLICATION && other.archive().isPresent()) {
                references.addArchive(other.archive().get());
            }
        }
        return references;
    }
}
