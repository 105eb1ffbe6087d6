// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.PropertyNames;
import io.github.backstop.description.application.ServerRuntime;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.archive.Application;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.archive.ModuleConfig;
import io.github.backstop.description.archive.Secrets;
import io.github.backstop.description.archive.Source;
import io.github.backstop.description.archive.UnreadableInputException;
import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.migration.edit.LibertyDuration;
import io.github.backstop.migration.edit.LibertyEditor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the resources of IBM's adapter from Liberty's configuration, as a feature or as a plain adapter. */
final class LibertyReader {
    private static final String RESOURCES = "jms(Queue|Topic)?ConnectionFactory|jms(Queue|Topic|ActivationSpec)";
    private static final Pattern IBM_ARCHIVE = Pattern.compile("(?i).*(wmq|ibm.?mq).*");
    private static final Set<String> IBM_PROPERTIES = Set.of("queueManager", "baseQueueName", "baseTopicName",
            "ccdtURL", "connectionNameList");
    private static final int DEFAULT_TIMEOUT = 120;

    private final ServerInput server;
    private final LibertyConfig config;
    private final LibertyDeployments deployments;
    private final Set<String> adapters = new HashSet<>(Set.of("wmqJms"));
    private final Map<String, String> adapterValues = new LinkedHashMap<>();
    private final Map<String, String> destinationsById = new HashMap<>();
    private final Set<XmlElement> replaced = new HashSet<>();
    private final Set<XmlElement> referenced = new HashSet<>();
    private final Set<String> specifications = new TreeSet<>();
    /** The specifications by each ending of their ids that follows a slash. */
    private final Map<String, List<String>> specificationsByEnding = new HashMap<>();
    private final Map<String, String> ids = new HashMap<>();
    private final Set<Path> ofOtherProviders = new TreeSet<>();

    LibertyReader(Path file, LibertyConfig config, LibertyDeployments deployments) {
        server = new ServerInput(file);
        this.config = config;
        this.deployments = deployments;
    }

    Cell read(List<Application> applications) throws UnreadableInputException {
        config.missing.forEach(include -> server.note(include.source(), "includes " + include.get("location")
                + ", which was not found. Nothing of it is converted. Put it there and migrate again"));
        server.notes.addAll(config.places.notes);
        server.notes.addAll(config.notes);
        adapters();
        config.elements("authData").forEach(data -> server.users.put(data.get("id"), value("user", data)));
        config.elements("jms(Queue|Topic)").forEach(one -> destinationsById.put(value("id", one), jndiName(one)));
        config.elements(RESOURCES).filter(this::hasProperties).forEach(this::resource);
        if (server.resources.isEmpty() && config.alternatives.stream().flatMap(root -> root.children().stream())
                .noneMatch(this::hasProperties)) {
            throw new UnreadableInputException(server.source, "this Liberty configuration has no resource of IBM MQ's "
                    + "adapter (properties.wmqJms)" + (config.missing.isEmpty() ? "" : ", and its include "
                    + config.missing.get(0).get("location") + " was not found"));
        }
        if (specifications.isEmpty() && !adapterValues.isEmpty()) {
            server.note(server.source, "sets " + adapterValues + " for activation specifications, but has none. Those "
                    + "values are not carried over. If a bean needs them, set them on its port");
        }
        List<Application> bound = new ArrayList<>(ServerInput.rebind(applications, this::bind));
        bound.addAll(missingApplications(bound));
        LibertyRemainder remainder = new LibertyRemainder(config, server, adapters);
        Origin.Liberty rest = remainder.read(replaced, referenced, ids);
        return server.cell(bound, Origin.Type.LIBERTY, remainder.namespace(replaced), rest, config.variables, runtime(),
                new LibertyEditor(config.main, config.files().stream().filter(file -> file.path().equals(config.main)
                        || !ofOtherProviders.contains(config.main.getParent().relativize(file.path()))).toList(),
                        adapters));
    }

    private ServerRuntime runtime() {
        RuntimeSettings runtime = new RuntimeSettings();
        XmlElement transaction = config.element("transaction", "").orElse(new XmlElement("", server.source));
        runtime.timeout(seconds("totalTranLifetimeTimeout", transaction),
                seconds("propogatedOrBMTTranLifetimeTimeout", transaction), DEFAULT_TIMEOUT, "Liberty's default",
                transaction.source());
        config.places.options.forEach((file, names) -> runtime.note(new Source(file, 1), "has the JVM options " + names
                + ", which are not carried over. Keep this file on Liberty and add liberty-jvm.options to it, or give "
                + "the options to the other server"));
        config.places.propertyNames().forEach(name -> runtime.lose(name, TargetServer.LIBERTY.others()));
        return runtime.build();
    }

    private String seconds(String name, XmlElement element) {
        String value = value(name, element);
        String millis = LibertyDuration.millis(value);
        return millis.equals(value) ? value : String.valueOf((Long.parseLong(millis) + 999) / 1000);
    }

    private String value(String attribute, XmlElement element) {
        return config.variables.attribute(attribute, element.get(attribute), element.source());
    }

    /** The archive can have any name, so an adapter also counts as IBM's if it is given IBM's properties. */
    private void adapters() {
        List<XmlElement> all = Stream.concat(config.elements.stream(),
                config.alternatives.stream().flatMap(root -> root.children().stream())).toList();
        Set<String> withIbmProperties = all.stream().flatMap(element -> element.children().stream())
                .filter(child -> !Collections.disjoint(child.attributes().keySet(), IBM_PROPERTIES))
                .map(XmlElement::name)
                .collect(Collectors.toCollection(() -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER)));
        all.stream().filter(element -> element.name().equals("resourceAdapter")).forEach(adapter -> {
            if (hasIbmsName(adapter) || (withIbmProperties.contains("properties." + id(adapter))
                    && !adapter.get("location").matches("(?i).*backstop[\\w.-]*\\.rar"))) {
                adapters.add(id(adapter));
            }
        });
        findOtherProviders(all);
        config.elements("resourceAdapter").filter(adapter -> adapters.contains(id(adapter))
                && !ofOtherProviders.contains(adapter.source().file())).forEach(adapter -> {
            adapter.children().stream().filter(this::isProperties)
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

    private boolean hasIbmsName(XmlElement adapter) {
        return IBM_ARCHIVE.matcher(adapter.get("id") + config.variables.peek(adapter.get("location"))).matches();
    }

    /** The files that an include chooses from may give one id to IBM's adapter and to another provider's. */
    private void findOtherProviders(List<XmlElement> all) {
        List<XmlElement> defined = all.stream().filter(element -> element.name().equals("resourceAdapter")
                && !element.get("location").isEmpty()).toList();
        Set<String> ibms = defined.stream().filter(this::hasIbmsName).map(LibertyReader::id)
                .collect(Collectors.toSet());
        defined.stream().filter(adapter -> ibms.contains(id(adapter)) && !hasIbmsName(adapter))
                .forEach(adapter -> ofOtherProviders.add(adapter.source().file()));
        ofOtherProviders.forEach(file -> server.note(new Source(file, 1), "has another provider's adapter under the id "
                + "of IBM's. This file is neither converted nor edited. Change it by hand"));
    }

    private static String id(XmlElement adapter) {
        return LibertyEditor.adapterId(adapter.get("id"), adapter.get("location"));
    }

    private boolean isProperties(XmlElement child) {
        return LibertyEditor.adapterOf(child.name(), adapters).isPresent()
                && !ofOtherProviders.contains(child.source().file());
    }

    private boolean hasProperties(XmlElement element) {
        return element.children().stream().anyMatch(this::isProperties);
    }

    private String jndiName(XmlElement element) {
        return value(element.attributes().containsKey("jndiName") ? "jndiName" : "id", element);
    }

    private void resource(XmlElement element) {
        replaced.add(element);
        Map<String, String> values = new LinkedHashMap<>();
        copy("", element, values);
        values.keySet().removeIf(name -> name.matches("(?i)id|jndiName"));
        for (XmlElement properties : element.children().stream().filter(this::isProperties).toList()) {
            Map<String, String> ofAdapter = new LinkedHashMap<>();
            copy("", properties, ofAdapter);
            rename(ofAdapter, "transactionSupport", "properties.transactionSupport"); // Liberty ignores it there
            values.putAll(ofAdapter);
        }
        element.children().stream().filter(child -> !isProperties(child)
                && !child.name().matches("connectionManager|(containerA|a)uthData"))
                .forEach(child -> copy(child.name() + ".", child, values));
        Stream.of("authData", "containerAuthData").forEach(name -> nested(element, name, "authData", values)
                .ifPresent(data -> {
                    String user = value("user", data);
                    String other = values.put("userName", user);
                    if (other != null && !other.isEmpty() && !other.equals(user)) {
                        server.note(element.source(), "gives " + jndiName(element) + " both userName=" + other
                                + " and the " + name + " of " + user + ", but the new factory has one user. All its "
                                + "connections log in as " + user + ". Give " + user + " the same authorities");
                    }
                    String password = value("password", data);
                    values.put("password", password.equals(Secrets.HIDDEN) && !data.get("id").isEmpty()
                            ? config.variables.newSecret(data.get("id"), data.source()) : password);
                }));
        String kind = element.name().replaceFirst("jms", "MQ");
        if (kind.endsWith("Factory")) {
            values.put("connectionPool.maxConnections", "50");
            nested(element, "connectionManager", "connectionManager", values)
                    .ifPresent(pool -> copy("connectionPool.", pool, values));
            values.remove("connectionPool.id");
            rename(values, "connectionPool.maxPoolSize", "connectionPool.maxConnections");
        } else if (kind.equals(ServerInput.SPECIFICATION)) {
            addSpecification(jndiName(element));
            values.putAll(adapterValues);
            values.computeIfPresent("destinationRef", (name, id) -> destinationsById.getOrDefault(id, id));
            rename(values, "destinationRef", "destinationJndiName");
        }
        if (!element.get("id").isEmpty()) {
            ids.put(jndiName(element), value("id", element));
        }
        server.add(kind, jndiName(element), values, element.source());
    }

    private void addSpecification(String id) {
        if (specifications.add(id)) {
            List<String> steps = List.of(id.split("/", -1));
            for (int i = Math.max(0, steps.size() - 3); i < steps.size(); i++) {
                specificationsByEnding.computeIfAbsent(String.join("/", steps.subList(i, steps.size())),
                        ending -> new ArrayList<>()).add(id);
            }
        }
    }

    /** Returns a child, or the element that the attribute of that name with the suffix Ref points to. */
    private Optional<XmlElement> nested(XmlElement parent, String name, String type, Map<String, String> values) {
        Optional<XmlElement> target = config.element(type, values.getOrDefault(name + "Ref", ""));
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
        Map<String, String> all = new LinkedHashMap<>(element.attributes());
        // any attribute may also be written as a child
        element.children().stream().filter(child -> !child.text().isEmpty())
                .forEach(child -> all.put(child.name(), child.text()));
        all.forEach((name, text) -> {
            String value = config.variables.attribute(name, text, element.source());
            values.put(prefix + PropertyNames.canonical(name), LibertyDuration.isDuration(name)
                    && !prefix.equals("connectionPool.") ? LibertyDuration.millis(value) : value);
        });
    }

    /** Liberty prefers a bean's default specification to its listener port, and prefers the bean's destination. */
    private BeanBinding bind(BeanBinding bean) {
        String specification = bean.activationSpec();
        if (specification.isEmpty()) {
            specification = byDefaultName(bean).orElse(bean.port());
        }
        String destination = Stream.of(bean.destination(), bean.declared().getOrDefault("destination", ""),
                        bean.properties().getOrDefault("destination", ""))
                .filter(name -> !name.isEmpty()).map(name -> destinationsById.getOrDefault(name, name))
                .filter(server.resources::containsKey).findFirst().orElse(bean.destination());
        return bean.boundTo(specification, destination, bean.properties());
    }

    /** The application and the module may be deployed under other names than their files have. */
    private Optional<String> byDefaultName(BeanBinding bean) {
        String module = bean.module().replaceFirst("\\.[jw]ar$", "") + "/" + bean.bean();
        String application = bean.application().replaceFirst("\\.[ejw]ar$", "");
        return Stream.of(application + "/" + module, module, bean.bean())
                .map(ending -> specificationsByEnding.getOrDefault(ending, List.of()))
                .filter(found -> found.size() == 1)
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
            server.note(source, "has activation specification " + id + ", but its bean was not given. The bean's own "
                    + "properties are not known. Pass the application with --ear, to check and convert it");
            XmlElement adapter = deployments.adapterOf(id).orElse(new XmlElement("", source));
            beans.add(bind(new BeanBinding("", "", id.replaceFirst(".*/(?=.)", ""), "", id, false, "", List.of(),
                    source, adapter.get("destination-binding-name"), adapter.get("activation-spec-auth-alias"),
                    Map.of())));
        }
        return beans.isEmpty() ? List.of() : List.of(new Application("", Optional.empty(), List.of(new ModuleConfig("",
                beans, List.of(), Map.of(), Map.of(), Set.of(), List.of(), List.of(), server.source)), List.of()));
    }
}
