// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import static io.github.backstop.description.application.XmlDocuments.children;

import io.github.backstop.description.application.JndiNames;
import io.github.backstop.description.application.ModuleSettings;
import io.github.backstop.description.application.XmlDocuments;
import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.archive.Descriptor;
import io.github.backstop.description.archive.ModuleConfig;
import io.github.backstop.description.archive.Reference;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.ApplicationPlan.BoundReference;
import io.github.backstop.description.plan.ApplicationPlan.ModulePlan;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * Edits WebSphere's binding files, which Liberty reads too. A listener port becomes an activation specification, and
 * an authentication alias the factory that has its user. Everything else stays.
 */
public final class LibertyBindings {
    private final ModuleConfig module;
    private final List<BoundReference> references;
    private final BeanDescriptors beans;
    private final Map<String, String> specifications = new HashMap<>();
    private final Map<List<String>, String> factories = new HashMap<>();
    /** The resources that a description binds, by bean and reference. */
    private final Map<List<String>, String> described = new HashMap<>();
    /** Each element's children by their name, because a module can have thousands of beans. */
    private final IdentityHashMap<Element, Map<String, List<Element>>> byName = new IdentityHashMap<>();

    LibertyBindings(ModulePlan plan, BeanDescriptors beans) {
        this.beans = beans;
        module = plan.module();
        references = plan.references();
        references.stream().filter(bound -> bound.reference().described()).forEach(bound -> described.put(
                List.of(bound.reference().bean(), JndiNames.inEnvironment(bound.reference().name())),
                bound.jndiName()));
        beans.listeners().forEach(bean -> specifications.put(bean.bean(), specificationId(bean)));
        plan.references().stream().filter(bound -> bound.target() == ApplicationPlan.Target.FACTORY)
                // Liberty reads a reference's isolation level itself, so the copy without one serves all
                .sorted(Comparator.comparing(bound -> module.components().settings()
                        .isolation(bound.reference().bean(), bound.reference().name())))
                .forEach(bound -> factories.putIfAbsent(
                        List.of(bound.reference().jndiName(), bound.reference().alias()), bound.jndiName()));
    }

    /** Returns the edited files by name. */
    Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        for (Map.Entry<String, Descriptor> file : module.bindings().entrySet()) {
            try {
                files.put(file.getKey(), rewrite(XmlDocuments.parse(file.getValue().open())));
            } catch (IOException e) {
                throw new IOException(file.getValue().source() + ": " + e.getMessage(), e);
            }
        }
        for (Map.Entry<String, byte[]> file : module.components().settings().extensions().entrySet()) {
            Element root = XmlDocuments.parse(new ByteArrayInputStream(file.getValue()));
            Stream.concat(Stream.of(root), children(root, ".*").stream())
                    .flatMap(owner -> children(owner, "resource-ref").stream()).forEach(LibertyBindings::respell);
            files.put(file.getKey(), XmlDocuments.text(root));
        }
        boolean ofBeans = !specifications.isEmpty() || references.stream()
                .anyMatch(one -> !one.reference().bean().isEmpty())
                || boundEntries().anyMatch(entry -> !entry.bean().isEmpty());
        boolean ofWeb = references.stream().anyMatch(one -> one.reference().bean().isEmpty())
                || boundEntries().anyMatch(entry -> entry.bean().isEmpty());
        for (String root : List.of("ejb-jar-bnd", "web-bnd")) {
            if ((root.equals("web-bnd") ? ofWeb : ofBeans) && module.components().annotated()
                    && files.keySet().stream().noneMatch(name -> name.contains(root))) {
                files.put("ibm-" + root + ".xml", rewrite(XmlDocuments.parse(new ByteArrayInputStream(("<" + root
                        + " xmlns='http://websphere.ibm.com/xml/ns/javaee' version='1.0'/>")
                                .getBytes(StandardCharsets.UTF_8)))));
            }
        }
        return files;
    }

    private String rewrite(Element root) throws IOException {
        if (root.getLocalName().equals("ejb-jar-bnd")) {
            specifications.keySet().stream().sorted().forEach(bean -> named(root, "message-driven", bean));
        }
        references.stream().filter(bound -> root.getLocalName().equals(bound.reference().bean().isEmpty() ? "web-bnd"
                : "ejb-jar-bnd")).forEach(bound -> complete(root, bound));
        boundEntries().filter(entry -> root.getLocalName().equals(entry.bean().isEmpty() ? "web-bnd" : "ejb-jar-bnd"))
                .forEach(entry -> bind(root, entry));
        edit(root);
        return XmlDocuments.text(root);
    }

    private Stream<ModuleSettings.EnvironmentEntry> boundEntries() {
        return module.components().settings().entries().stream().filter(ModuleSettings.EnvironmentEntry::bound);
    }

    /** On Liberty, a binding's value overrides the descriptor's. */
    private void bind(Element root, ModuleSettings.EnvironmentEntry entry) {
        String type = module.components().beans().get(entry.bean());
        if (entry.bean().isEmpty() || type != null) {
            Element binding = named(entry.bean().isEmpty() ? root : named(root, type, entry.bean()), "env-entry",
                    entry.name());
            binding.removeAttribute("binding-name");
            binding.setAttribute("value", entry.value());
        }
    }

    /** Binds a reference that only an annotation or a descriptor had named. */
    private void complete(Element root, BoundReference bound) {
        Reference reference = bound.reference();
        Element owner = reference.bean().isEmpty() ? root : named(root, reference.beanType(), reference.bean());
        if (withName(owner, reference.name()).stream().noneMatch(one -> one.getLocalName().endsWith("-ref"))) {
            named(owner, reference.type().element(), reference.name())
                    .setAttribute("binding-name", Dialect.text(bound.jndiName()));
        }
    }

    private Element named(Element parent, String type, String name) {
        List<Element> known = withName(parent, name);
        return known.stream().filter(one -> one.getLocalName().equals(type)).findFirst().orElseGet(() -> {
            Element added = XmlDocuments.append(parent, type);
            added.setAttribute("name", name);
            known.add(added);
            return added;
        });
    }

    private List<Element> withName(Element parent, String name) {
        return byName.computeIfAbsent(parent, LibertyBindings::childrenByName)
                .computeIfAbsent(JndiNames.inEnvironment(name), unused -> new ArrayList<>());
    }

    private static Map<String, List<Element>> childrenByName(Element parent) {
        return children(parent, ".*").stream().collect(Collectors.groupingBy(
                child -> JndiNames.inEnvironment(child.getAttribute("name").strip()), HashMap::new,
                Collectors.toCollection(ArrayList::new)));
    }

    /** Spells a reference's name as the repaired descriptor and annotations do. */
    private static void respell(Element element) {
        if (element.getLocalName().matches("(resource|resource-env|message-destination)-ref|env-entry")
                && element.hasAttribute("name")) {
            element.setAttribute("name", JndiNames.inEnvironment(element.getAttribute("name").strip()));
        }
    }

    private void edit(Element element) {
        respell(element);
        follow(element);
        switch (element.getLocalName()) {
            case "message-driven" -> bean(element);
            case "ejbBindings" -> xmiBean(element);
            case "resource-ref" -> reference(element, "binding-name", "authentication-alias", "name");
            case "resRefBindings" -> reference(element, "jndiName", "properties", "value");
            // these hold a password, and the report names them
            case "default-auth", "defaultAuth" -> element.getParentNode().removeChild(element);
            default -> { }
        }
        children(element, ".*").forEach(this::edit);
    }

    /** Points a binding of the archive at the resource of the description, whose factory has the user. */
    private void follow(Element binding) {
        boolean xmi = binding.getLocalName().matches("(res|res(ource)?Env|messageDestination)RefBindings");
        if (!xmi && !binding.getLocalName().matches("(resource|resource-env|message-destination)-ref")) {
            return;
        }
        Element owner = (Element) binding.getParentNode();
        String bean = xmi ? module.beanIds().getOrDefault(linkedId(owner, "enterpriseBean"), "")
                : owner.getAttribute("name").strip();
        String name = xmi ? module.beanIds().getOrDefault(bean + "#" + linkedId(binding, "binding.*"), "")
                : binding.getAttribute("name");
        String resource = described.get(List.of(bean, JndiNames.inEnvironment(name)));
        if (resource != null) {
            binding.setAttribute(xmi ? "jndiName" : "binding-name", Dialect.text(resource));
            binding.removeAttribute("loginConfigurationName");
            children(binding, "authentication-alias|properties").forEach(binding::removeChild);
        }
    }

    private static String linkedId(Element binding, String link) {
        return children(binding, link).stream().findFirst()
                .map(one -> one.getAttribute("href").strip().replaceFirst(".*#", "")).orElse("");
    }

    private void bean(Element bean) {
        String name = bean.getAttribute("name").strip();
        if (!specifications.containsKey(name)) {
            return;
        }
        List<Element> old = children(bean, "listener-port|jca-adapter");
        Element adapter = bean.getOwnerDocument().createElementNS(bean.getNamespaceURI(), "jca-adapter");
        bind(name, adapter, "activation-spec-binding-name", "destination-binding-name");
        bean.insertBefore(adapter, old.isEmpty() ? bean.getFirstChild() : old.get(0));
        old.forEach(bean::removeChild);
    }

    private void xmiBean(Element bean) {
        Optional.ofNullable(module.beanIds().get(linkedId(bean, "enterpriseBean")))
                .filter(specifications::containsKey).ifPresent(name -> {
                    List.of("listenerInputPortName", "destinationJndiName", "activationSpecAuthAlias")
                            .forEach(bean::removeAttribute);
                    bind(name, bean, "activationSpecJndiName", "destinationJndiName");
                });
    }

    /** Liberty waits for the destination that a bean names, unless the binding names another. */
    private void bind(String bean, Element binding, String specification, String destination) {
        binding.setAttribute(specification, specifications.get(bean));
        beans.overridingDestination(bean).map(Dialect::text)
                .ifPresent(jndiName -> binding.setAttribute(destination, jndiName));
    }

    private void reference(Element reference, String target, String aliasElement, String aliasAttribute) {
        String resource = reference.getAttribute(target).strip();
        for (Element alias : children(reference, aliasElement)) {
            String factory = factories.get(List.of(resource, alias.getAttribute(aliasAttribute).strip()));
            if (factory != null) {
                reference.setAttribute(target, Dialect.text(factory));
                reference.removeAttribute("loginConfigurationName");
                reference.removeChild(alias);
            }
        }
    }

    /** Returns the id of a bean's {@code jmsActivationSpec}. */
    public static String specificationId(BeanBinding bean) {
        if (bean.application().isEmpty()) {
            return Dialect.text(bean.activationSpec()); // the application was not given, and keeps its bindings
        }
        return Dialect.text((bean.application().equals(bean.module()) ? "" : withoutSuffix(bean.application()) + "/")
                + withoutSuffix(bean.module()) + "/" + bean.bean());
    }

    private static String withoutSuffix(String file) {
        return file.replaceFirst("\\.(ear|jar|war)$", "");
    }
}
