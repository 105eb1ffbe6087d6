// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.ClassFile;
import io.github.backstop.description.application.Components;
import io.github.backstop.description.application.Origin;
import io.github.backstop.description.application.SkippedBeans;
import io.github.backstop.description.application.SkippedBeans.Annotations;
import io.github.backstop.description.archive.ModuleConfig.Note;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the bindings of one module: .xml files from Java EE 5 on, and .xmi files before. */
final class ModuleReader {
    private static final Set<String> BEAN_TYPES = Set.of("session", "message-driven", "entity");

    private final String application;
    private final String path;
    private final ModuleFiles files;
    private final List<String> targets;
    private final List<BeanBinding> beans = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();
    private final Map<String, Descriptor> bindings = new TreeMap<>();
    private final Map<String, XmlElement> declared = new LinkedHashMap<>();
    private final Map<String, String> beanIds = new HashMap<>();
    private final MessageDrivenBeans listeners;
    private final Origin.Type origin;
    private final ReferenceReader references;
    private final ModuleSettingsReader settings;

    ModuleReader(String application, String path, ModuleFiles files, List<String> targets, Origin.Type origin,
                 DescribedBindings described) {
        this.application = application;
        this.path = path;
        this.files = files;
        this.targets = targets;
        this.origin = origin;
        listeners = new MessageDrivenBeans(files, origin);
        references = new ReferenceReader(notes, origin != Origin.Type.CELL, described.references());
        settings = new ModuleSettingsReader(notes, beanIds, listeners, described.entries());
    }

    /** @param server returns what Liberty's configuration has for a module of that name, by element */
    ModuleConfig read(Function<String, Map<String, XmlElement>> server, SkippedBeans skipped)
            throws UnreadableInputException {
        Optional<XmlElement> ejbJar = parse("ejb-jar.xml");
        Optional<XmlElement> web = parse("web.xml");
        boolean isWeb = ModuleConfig.isWeb(path);
        Optional<XmlElement> own = isWeb ? web : ejbJar;
        Map<String, XmlElement> configured = server.apply(own.map(root -> root.textOf("module-name"))
                .filter(name -> !name.isEmpty()).orElse(path.replaceFirst("\\.[jw]ar$", "")));
        boolean modern = own.map(root -> root.get("version").compareTo(isWeb ? "2.5" : "3.0") >= 0).orElse(true);
        Annotations annotations = annotations(modern, ejbJar);
        boolean annotated = annotations == Annotations.READ;
        ComponentReader components = new ComponentReader(references, isWeb, annotated, origin);
        files.classes.stream().filter(type -> annotated && !type.beanType().isEmpty())
                .forEach(type -> annotatedBean(type, components));
        // WebSphere merges the annotations into this file, so they are known even without the archive
        parse("ejb-jar_merged.xml").ifPresent(listeners::descriptor);
        ejbJar.ifPresent(this::declarations);
        Stream.concat(declared.values().stream(), web.stream()).forEach(settings::declaration);
        declared.forEach((name, bean) -> components.bean(name, bean.name(), bean.textOf("ejb-class")));
        skipped.checkModule(files.classes, declaredClasses(), annotations, origin);
        listeners.serverDescriptors(references);
        if (origin == Origin.Type.ARCHIVE) {
            Stream.concat(ejbJar.stream(), web.stream()).forEach(references::mappedDestinations);
        }
        ejbJar.ifPresent(references::interceptors);
        Set<String> withoutBindings = new LinkedHashSet<>(declared.keySet());
        Optional<XmlElement> ejbBindings = binding("ibm-ejb-jar-bnd", ejbJar, "3.0", "ejb-jar-bnd", "EJBJarBinding");
        XmlElement webBindings = followedBy(binding("ibm-web-bnd", web, "2.5", "web-bnd", "WebAppBinding"),
                configured.get("web-bnd"));
        ejbBindings(followedBy(ejbBindings, configured.get("ejb-jar-bnd")), withoutBindings);
        followedBy(parse("ibm-managed-bean-bnd.xml"), configured.get("managed-bean-bnd")).children()
                .forEach(references::other);
        withoutBindings.forEach(name -> references.read(name, declared.get(name).name(), none(),
                Optional.of(declared.get(name))));
        references.destinations(webBindings);
        if (origin != Origin.Type.LIBERTY) { // which keeps its own virtual hosts
            components.virtualHost(webBindings);
        }
        references.read("", "", webBindings, web);
        settings.binding("", webBindings);
        Set<String> unbound = new TreeSet<>(listeners.names());
        beans.forEach(bean -> unbound.remove(bean.bean()));
        unbound.forEach(bean -> add(bean, "", "", "", "", files.source));
        Components found = components.read(files, modern, settings.read(files, modern, configured), listeners);
        if (isWeb) {
            references.shareBindings();
        }
        beans.replaceAll(bean -> bean.withPlainNames(name -> references.target(bean.bean(), name)));
        if (!files.classes.isEmpty()) {
            references.keepOnly(found.beans().keySet());
        }
        found.changes().addAll(references.applyDescription(found.beans()));
        Map<String, String> ids = new HashMap<>(beanIds);
        ids.putAll(references.namesByOwnerAndId());
        return new ModuleConfig(path, beans, references.list(), bindings, ids,
                Set.copyOf(files.descriptors.keySet()), notes, targets, files.source, found);
    }

    private Annotations annotations(boolean modern, Optional<XmlElement> ejbJar) {
        // a web module's metadata-complete does not cover its enterprise beans
        if (ejbJar.isPresent() && ejbJar.get().get("metadata-complete").equals("true")) {
            return Annotations.METADATA_COMPLETE;
        }
        if (modern) {
            return Annotations.READ;
        }
        if (ModuleConfig.isWeb(path)) {
            return Annotations.OLD_WEB_XML;
        }
        boolean hasVersion = !ejbJar.orElseThrow().get("version").isEmpty();
        return hasVersion ? Annotations.OLD_EJB_JAR : Annotations.EJB_JAR_WITHOUT_VERSION;
    }

    private Map<String, String> declaredClasses() {
        Map<String, String> classes = new HashMap<>();
        declared.forEach((name, bean) -> classes.put(name, bean.textOf("ejb-class")));
        classes.values().removeIf(String::isEmpty);
        return classes;
    }

    /** Liberty appends what its configuration binds to the archive's bindings. That is null if it has nothing. */
    private XmlElement followedBy(Optional<XmlElement> archive, XmlElement server) {
        XmlElement all = archive.orElseGet(this::none);
        for (XmlElement binding : server == null ? List.<XmlElement>of() : server.children()) {
            if (binding.name().equals("message-driven") && !listeners.names().contains(binding.get("name"))
                    && !listeners.otherListeners().contains(binding.get("name"))) {
                notes.add(new Note(binding.source(), "has no message-driven bean " + binding.get("name")
                        + ". This binding is ignored, as it is by Liberty. Correct the name if a bean should have it"));
            } else {
                all.children().add(binding);
            }
        }
        return all;
    }

    private XmlElement none() {
        return new XmlElement("", files.source);
    }

    private void annotatedBean(ClassFile.Declarations type, ComponentReader components) {
        components.bean(type.beanName(), type.beanType(), type.name());
        if (type.isMessageDriven()) {
            listeners.annotation(type);
        }
    }

    private Optional<XmlElement> parse(String name) throws UnreadableInputException {
        Descriptor file = files.descriptors.get(name);
        return file == null ? Optional.empty() : Optional.of(file.parse());
    }

    private void declarations(XmlElement ejbJar) {
        listeners.descriptor(ejbJar);
        ejbJar.children("enterprise-beans").flatMap(all -> all.children().stream()).forEach(bean -> {
            declared.put(bean.textOf("ejb-name"), bean);
            beanIds.put(bean.get("id"), bean.textOf("ejb-name"));
        });
        beanIds.remove("");
    }

    /** Picks the file that WebSphere reads. The version of the module decides. */
    private Optional<XmlElement> binding(String base, Optional<XmlElement> descriptor, String xmlSince, String xmlRoot,
                                         String xmiRoot) throws UnreadableInputException {
        boolean xmi = files.descriptors.containsKey(base + ".xmi") && descriptor
                .map(root -> root.get("version").compareTo(xmlSince) < 0)
                .orElse(!files.descriptors.containsKey(base + ".xml"));
        String name = base + (xmi ? ".xmi" : ".xml");
        Descriptor stale = files.descriptors.get(base + (xmi ? ".xml" : ".xmi"));
        if (stale != null) {
            notes.add(new Note(stale.source(), "has a binding file that is ignored, as it is by WebSphere: a module "
                    + "of this version is bound by " + name + ". Move any binding that you need into that file"));
        }
        Optional<XmlElement> root = parse(name);
        if (root.isEmpty()) {
            return root;
        }
        bindings.put(name, files.descriptors.get(name));
        return Optional.of(root.get().requireRoot(name, xmi ? xmiRoot : xmlRoot));
    }

    /** A later element for a bean replaces all its references, but its activation only if it names another. */
    private void ejbBindings(XmlElement root, Set<String> withoutBindings) {
        Map<String, XmlElement> inForce = new LinkedHashMap<>();
        references.destinations(root);
        for (XmlElement binding : root.children()) {
            boolean xmi = binding.name().equals("ejbBindings");
            if (!xmi && !BEAN_TYPES.contains(binding.name())) {
                references.other(binding);
                continue;
            }
            String name = xmi ? beanIds.getOrDefault(binding.referencedId("enterpriseBean"), "") : binding.get("name");
            if (binding.is("MessageDrivenBeanBinding")) {
                add(name, binding.get("listenerInputPortName"), binding.get("activationSpecJndiName"),
                        binding.get("destinationJndiName"), binding.get("activationSpecAuthAlias"), binding.source());
            } else if (binding.name().equals("message-driven")
                    && (!inForce.containsKey(name) || binding.children("jca-adapter").findAny().isPresent())) {
                if (inForce.containsKey(name)) {
                    beans.removeIf(earlier -> earlier.bean().equals(name));
                }
                add(name, binding.get("listener-port", "name"),
                        binding.get("jca-adapter", "activation-spec-binding-name"),
                        binding.get("jca-adapter", "destination-binding-name"),
                        binding.get("jca-adapter", "activation-spec-auth-alias"), binding.source());
            }
            if (!name.isEmpty()) {
                inForce.put(name, binding);
            }
        }
        inForce.forEach((name, binding) -> {
            withoutBindings.remove(name);
            if (binding.is("MessageDrivenBeanBinding") || binding.name().equals("message-driven")) {
                listeners.check(KnownElements.IBM_BINDING, binding, name);
            }
            settings.binding(name, binding);
            Optional<XmlElement> declaration = Optional.ofNullable(declared.get(name));
            references.read(name, declaration.orElse(binding).name(), binding, declaration);
        });
    }

    private void add(String bean, String port, String specification, String destination, String alias, Source source) {
        if (listeners.otherListeners().contains(bean)) {
            return;
        }
        boolean ibm = !(port + specification).isEmpty();
        MessageDrivenBeans.Settings found = listeners.settings(bean, Optional.of(source.file()).filter(any -> ibm));
        Map<String, String> own = found.properties();
        // WildFly's reader masks the secrets, once it has expanded their expressions
        Map<String, String> properties = origin == Origin.Type.WILDFLY ? own : FlatAttributes.of(own);
        boolean mapped = origin == Origin.Type.ARCHIVE && destination.isEmpty() && !own.containsKey("destination")
                && !own.containsKey("destinationLookup");
        String linked = references.linked(found.link());
        String bound = origin == Origin.Type.LIBERTY && destination.isEmpty() ? linked : destination;
        Map<String, String> masked = new LinkedHashMap<>(found.declared());
        // the verdict must still see that a secret is an expression
        masked.replaceAll((name, value) -> !Secrets.isSecret(name, value) ? value
                : value.contains("${") ? "${" + Secrets.HIDDEN + "}" : Secrets.HIDDEN);
        beans.add(new BeanBinding(application, path, bean, port, specification,
                "Durable".equalsIgnoreCase(properties.get("subscriptionDurability")),
                properties.getOrDefault("subscriptionName", ""), targets, source,
                mapped ? BeanActivation.first(found.mappedName(), ibm ? "" : linked) : bound, alias, properties,
                masked));
    }
}
