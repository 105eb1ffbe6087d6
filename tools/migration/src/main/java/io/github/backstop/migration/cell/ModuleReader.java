// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.cell;

import io.github.backstop.migration.cell.ModuleConfig.Note;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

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
    private final Map<String, Map<String, String>> activation = new TreeMap<>();
    private final ReferenceReader references = new ReferenceReader(notes);

    ModuleReader(String application, String path, ModuleFiles files, List<String> targets) {
        this.application = application;
        this.path = path;
        this.files = files;
        this.targets = targets;
    }

    ModuleConfig read() throws UnreadableCellException {
        files.annotatedBeans.forEach((bean, properties) -> activation.put(bean, new LinkedHashMap<>(properties)));
        // WebSphere merges the annotations into this file, so they are known even without the archive
        parse("ejb-jar_merged.xml").ifPresent(this::activationProperties);
        Optional<XmlElement> ejbJar = parse("ejb-jar.xml");
        ejbJar.ifPresent(this::declarations);
        binding("ibm-ejb-jar-bnd", ejbJar, "3.0", "ejb-jar-bnd", "EJBJarBinding").ifPresent(this::ejbBindings);
        Optional<XmlElement> web = parse("web.xml");
        binding("ibm-web-bnd", web, "2.5", "web-bnd", "WebAppBinding").ifPresent(root -> {
            references.destinations(root);
            references.read("", "", root, web);
        });
        Set<String> unbound = new TreeSet<>(activation.keySet());
        beans.forEach(bean -> unbound.remove(bean.bean()));
        unbound.forEach(bean -> add(bean, "", "", "", "", files.source));
        if (!files.ibmPackages.isEmpty()) {
            notes.add(new Note(files.source, "uses " + files.ibmPackages + ", which the conversion to Jakarta EE does "
                    + "not replace; change that code"));
        }
        return new ModuleConfig(path, beans, references.list(), bindings, beanIds,
                Set.copyOf(files.descriptors.keySet()), notes, targets, files.source);
    }

    private Optional<XmlElement> parse(String name) throws UnreadableCellException {
        Descriptor file = files.descriptors.get(name);
        return file == null ? Optional.empty() : Optional.of(file.parse());
    }

    private void declarations(XmlElement ejbJar) {
        activationProperties(ejbJar);
        ejbJar.children("enterprise-beans").flatMap(all -> all.children.stream()).forEach(bean -> {
            declared.put(bean.textOf("ejb-name"), bean);
            beanIds.put(bean.get("id"), bean.textOf("ejb-name"));
            if (bean.name().equals("entity")) {
                notes.add(new Note(bean.source(), "has entity bean " + bean.textOf("ejb-name")
                        + ", which WildFly and Liberty cannot run; replace it, with Jakarta Persistence for example"));
            }
        });
        beanIds.remove("");
    }

    private void activationProperties(XmlElement ejbJar) {
        ejbJar.descendants("message-driven").forEach(bean -> {
            Map<String, String> own = activation.computeIfAbsent(bean.textOf("ejb-name"), key -> new LinkedHashMap<>());
            bean.descendants("subscription-durability").forEach(old -> own.put("subscriptionDurability", old.text()));
            bean.descendants("destination-type").forEach(old -> own.put("destinationType", old.text()));
            bean.descendants("message-selector").forEach(old -> own.put("messageSelector", old.text()));
            bean.descendants("activation-config-property").forEach(property -> own.put(
                    property.textOf("activation-config-property-name"),
                    property.textOf("activation-config-property-value")));
        });
    }

    /** Picks the file that WebSphere reads. The version of the module decides. */
    private Optional<XmlElement> binding(String base, Optional<XmlElement> descriptor, String xmlSince, String xmlRoot,
                                         String xmiRoot) throws UnreadableCellException {
        boolean xmi = files.descriptors.containsKey(base + ".xmi") && descriptor
                .map(root -> root.get("version").compareTo(xmlSince) < 0)
                .orElse(!files.descriptors.containsKey(base + ".xml"));
        String name = base + (xmi ? ".xmi" : ".xml");
        Descriptor stale = files.descriptors.get(base + (xmi ? ".xml" : ".xmi"));
        if (stale != null) {
            notes.add(new Note(stale.source(), "has a binding file that is ignored, as it is by WebSphere: a module "
                    + "of this version is bound by " + name));
        }
        Optional<XmlElement> root = parse(name);
        if (root.isEmpty()) {
            return root;
        }
        bindings.put(name, files.descriptors.get(name));
        return Optional.of(root.get().requireRoot(name, xmi ? xmiRoot : xmlRoot));
    }

    private void ejbBindings(XmlElement root) {
        references.destinations(root);
        for (XmlElement binding : root.children) {
            boolean xmi = binding.name().equals("ejbBindings");
            if (!xmi && !BEAN_TYPES.contains(binding.name())) {
                references.other(binding);
                continue;
            }
            String name = xmi ? beanIds.getOrDefault(binding.referencedId("enterpriseBean"), "") : binding.get("name");
            if (binding.is("MessageDrivenBeanBinding")) {
                add(name, binding.get("listenerInputPortName"), binding.get("activationSpecJndiName"),
                        binding.get("destinationJndiName"), binding.get("activationSpecAuthAlias"), binding.source());
            } else if (binding.name().equals("message-driven")) {
                add(name, binding.get("listener-port", "name"),
                        binding.get("jca-adapter", "activation-spec-binding-name"),
                        binding.get("jca-adapter", "destination-binding-name"),
                        binding.get("jca-adapter", "activation-spec-auth-alias"), binding.source());
            }
            if (!name.isEmpty()) {
                Optional<XmlElement> declaration = Optional.ofNullable(declared.get(name));
                references.read(name, declaration.orElse(binding).name(), binding, declaration);
            }
        }
    }

    private void add(String bean, String port, String specification, String destination, String alias, Source source) {
        Map<String, String> properties = FlatAttributes.of(activation.getOrDefault(bean, Map.of()));
        beans.add(new BeanBinding(application, path, bean, port, specification,
                "Durable".equalsIgnoreCase(properties.get("subscriptionDurability")),
                properties.getOrDefault("subscriptionName", ""), targets, source, destination, alias, properties));
    }
}
