// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.migration.internal.EnvironmentVariable;
import io.github.backstop.migration.internal.PropertyNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the resources of IBM's adapter from Liberty's configuration, as a feature or as a plain adapter. */
final class LibertyReader {
    private static final String RESOURCES = "jms(Queue|Topic)?ConnectionFactory|jms(Queue|Topic|ActivationSpec)";
    private static final Pattern DURATIONS = Pattern.compile(".*(Interval|Timeout)");
    private static final Pattern DURATION_PART = Pattern.compile("(\\d{1,9})(ms|d|h|m|s)");
    private static final Map<String, Long> MILLIS = Map.of("ms", 1L, "s", 1000L, "m", 60_000L, "h", 3_600_000L,
            "d", 86_400_000L);

    private final ServerInput server;
    private final LibertyConfig config;
    private final Set<String> adapters = new HashSet<>(Set.of("wmqJms"));
    private final Map<String, String> adapterValues = new LinkedHashMap<>();
    private final Map<String, String> destinationsById = new HashMap<>();
    private final Set<XmlElement> replaced = new HashSet<>();
    private final Set<XmlElement> referenced = new HashSet<>();
    private final Set<String> specifications = new TreeSet<>();

    LibertyReader(Path file, LibertyConfig config) {
        server = new ServerInput(file);
        this.config = config;
    }

    Cell read(List<Application> applications) throws UnreadableCellException {
        config.missing.forEach(include -> server.note(include.source(), "includes " + include.get("location")
                + ", which was not found, so nothing of it is converted; put it there and migrate again"));
        adapters();
        config.elements("authData").forEach(data -> server.users.put(data.get("id"), config.resolve(data.get("user"))));
        config.elements("jms(Queue|Topic)")
                .forEach(one -> destinationsById.put(config.resolve(one.get("id")), jndiName(one)));
        config.elements(RESOURCES).filter(element -> element.children.stream().anyMatch(this::isProperties))
                .forEach(this::resource);
        if (server.resources.isEmpty()) {
            throw new UnreadableCellException(server.source, "this Liberty configuration has no resource of IBM MQ's "
                    + "adapter (properties.wmqJms)" + (config.missing.isEmpty() ? "" : ", and its include "
                    + config.missing.get(0).get("location") + " was not found"));
        }
        if (specifications.isEmpty() && !adapterValues.isEmpty()) {
            server.note(server.source, "sets " + adapterValues + " for activation specifications, but has none");
        }
        List<Application> bound = new ArrayList<>(ServerInput.rebind(applications, this::bind));
        bound.addAll(missingApplications(bound));
        LibertyRemainder remainder = new LibertyRemainder(config, server, adapters);
        return server.cell(bound, remainder.origin(replaced, referenced));
    }

    private void adapters() {
        config.elements("resourceAdapter").filter(adapter -> config.resolve(adapter.get("location"))
                .matches("(?i).*wmq.*")
                || adapter.get("id").matches("(?i).*wmq.*")).forEach(adapter -> {
                    adapters.add(adapter.get("id").isEmpty()
                            ? adapter.get("location").replaceAll(".*[/\\\\]|\\.rar$", "") : adapter.get("id"));
                    adapter.children.stream().filter(this::isProperties)
                            .forEach(properties -> copy("provider.", properties, adapterValues));
                    replaced.add(adapter);
                });
        config.elements("wmq(Jms|Messaging)Client").forEach(client -> {
            copy("provider.", client, adapterValues);
            replaced.add(client);
        });
        config.elements("variable").filter(variable -> variable.get("name").matches("wmq\\w+Client\\.rar\\.location"))
                .forEach(replaced::add);
    }

    private boolean isProperties(XmlElement child) {
        return adapters.stream().anyMatch(id -> (child.name() + ".").startsWith("properties." + id + "."));
    }

    private String jndiName(XmlElement element) {
        // Liberty reads the names of attributes without regard to case
        return config.resolve(element.attributes.entrySet().stream()
                .filter(one -> one.getKey().equalsIgnoreCase("jndiName"))
                .map(Map.Entry::getValue).findFirst().orElse(element.get("id")));
    }

    private void resource(XmlElement element) {
        replaced.add(element);
        Map<String, String> values = new LinkedHashMap<>();
        copy("", element, values);
        values.keySet().removeIf(name -> name.matches("(?i)id|jndiName"));
        element.children.stream().filter(this::isProperties).forEach(properties -> copy("", properties, values));
        element.children.stream().filter(child -> !isProperties(child)
                && !child.name().matches("connectionManager|(containerA|a)uthData"))
                .forEach(child -> copy(child.name() + ".", child, values));
        Stream.of("authData", "containerAuthData").forEach(name -> nested(element, name, "authData", values)
                .ifPresent(data -> {
                    values.remove("username");
                    values.put("userName", config.resolve(data.get("user")));
                    String password = ServerInput.masked("password", config.resolve(data.get("password")));
                    values.put("password", password.equals(Resource.HIDDEN) && !data.get("id").isEmpty()
                            ? "${" + EnvironmentVariable.nameFor("MQ_" + data.get("id") + "_PASSWORD") + "}"
                            : password);
                }));
        String kind = element.name().replaceFirst("jms", "MQ");
        if (kind.endsWith("Factory")) {
            values.put("connectionPool.maxConnections", "50");
            nested(element, "connectionManager", "connectionManager", values)
                    .ifPresent(pool -> copy("connectionPool.", pool, values));
            values.remove("connectionPool.id");
            rename(values, "connectionPool.maxPoolSize", "connectionPool.maxConnections");
        } else if (kind.equals(ServerInput.SPECIFICATION)) {
            specifications.add(jndiName(element));
            values.putAll(adapterValues);
            values.computeIfPresent("destinationRef", (name, id) -> destinationsById.getOrDefault(id, id));
            rename(values, "destinationRef", "destinationJndiName");
        }
        server.add(kind, jndiName(element), values, element.source());
    }

    /** Returns a child, or the element that the attribute of that name with the suffix Ref points to. */
    private Optional<XmlElement> nested(XmlElement parent, String name, String type, Map<String, String> values) {
        Optional<XmlElement> target = config.elements(type)
                .filter(one -> one.get("id").equals(values.get(name + "Ref"))).findFirst();
        target.ifPresent(found -> {
            values.remove(name + "Ref");
            referenced.add(found);
        });
        return target.or(() -> parent.children(name).findFirst());
    }

    private static void rename(Map<String, String> values, String from, String to) {
        if (values.containsKey(from)) {
            values.put(to, values.remove(from));
        }
    }

    private void copy(String prefix, XmlElement element, Map<String, String> values) {
        Map<String, String> all = new LinkedHashMap<>(element.attributes);
        // any attribute may also be written as a child
        element.children.stream().filter(child -> !child.text().isEmpty())
                .forEach(child -> all.put(child.name(), child.text()));
        all.forEach((name, text) -> {
            String value = config.resolve(text);
            values.put(prefix + PropertyNames.canonical(name), ServerInput.masked(name,
                    DURATIONS.matcher(name).matches() && !prefix.equals("connectionPool.") ? millis(value) : value));
        });
    }

    private static String millis(String duration) {
        return duration.isEmpty() || !DURATION_PART.matcher(duration).replaceAll("").isBlank() ? duration
                : String.valueOf(DURATION_PART.matcher(duration).results()
                        .mapToLong(part -> Long.parseLong(part.group(1)) * MILLIS.get(part.group(2))).sum());
    }

    /** Liberty takes a listener port's name for a specification's, and prefers the bean's destination. */
    private BeanBinding bind(BeanBinding bean) {
        String specification = bean.activationSpec() + bean.port();
        if (specification.isEmpty()) {
            specification = byDefaultName(bean).orElse("");
        }
        String destination = Stream.of(bean.destination(), bean.properties().getOrDefault("destination", ""))
                .filter(name -> !name.isEmpty()).map(name -> destinationsById.getOrDefault(name, name))
                .filter(server.resources::containsKey).findFirst().orElse(bean.destination());
        return bean.boundTo(specification, destination, bean.properties());
    }

    /** The application and the module may be deployed under other names than their files have. */
    private Optional<String> byDefaultName(BeanBinding bean) {
        String module = bean.module().replaceFirst("\\.[jw]ar$", "") + "/" + bean.bean();
        String application = bean.application().replaceFirst("\\.[ejw]ar$", "");
        return Stream.of(application + "/" + module, module, bean.bean()).map(ending -> specifications.stream()
                .filter(id -> ("/" + id).endsWith("/" + ending)).toList()).filter(found -> found.size() == 1)
                .map(found -> found.get(0)).findFirst();
    }

    /** A specification whose bean was not given still gets its port. Its id stands for the application. */
    private List<Application> missingApplications(List<Application> given) {
        Set<String> unused = new TreeSet<>(specifications);
        given.stream().flatMap(application -> application.modules().stream()).flatMap(module -> module.beans().stream())
                .forEach(bean -> unused.remove(bean.activationSpec()));
        unused.remove("");
        List<BeanBinding> beans = new ArrayList<>();
        for (String id : unused) {
            Source source = server.resources.get(id).source();
            server.note(source, "has activation specification " + id + ", but its bean was not given; pass the "
                    + "application with --ear to check and convert it, and to apply the bean's own properties");
            beans.add(new BeanBinding("", "", id.replaceFirst(".*/(?=.)", ""), "", id, false, "", List.of(), source));
        }
        return beans.isEmpty() ? List.of() : List.of(new Application("", Optional.empty(), List.of(new ModuleConfig("",
                beans, List.of(), Map.of(), Map.of(), Set.of(), List.of(), List.of(), server.source)), List.of(),
                        List.of()));
    }
}
