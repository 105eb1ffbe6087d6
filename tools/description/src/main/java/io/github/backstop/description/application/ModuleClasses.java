// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** What the classes of one module declare, and the repairs of its descriptors that depend on it. */
final class ModuleClasses {
    /** @param owner a class or a bean; empty for the module as a whole */
    private record Use(String owner, String reference) { }

    private final Set<Use> uses = new HashSet<>();
    private final Map<String, ClassFile.Declarations> beans = new TreeMap<>();

    void add(ClassFile.Declarations type) {
        if (!type.beanType().isEmpty()) {
            beans.put(type.beanName(), type);
        }
        type.injections().stream().filter(ClassFile.Injection::isDestination).forEach(injection ->
                Stream.of("", type.name(), type.beanName())
                        .forEach(owner -> uses.add(new Use(owner, JndiNames.inEnvironment(injection.name())))));
    }

    /** @param module the path of its archive */
    List<EnterpriseBean> beans(String module, Optional<Element> ejbJar, ClassIndex classes) {
        boolean annotated = ejbJar.map(ModuleClasses::isAnnotated).orElse(true);
        Map<String, ClassFile.Declarations> undeclared = new TreeMap<>(annotated ? beans : Map.of());
        List<EnterpriseBean> all = new ArrayList<>();
        for (Element bean : ejbJar.map(ModuleClasses::declarations).orElse(List.of())) {
            String name = DescriptorRepair.text(bean, "ejb-name");
            Optional<ClassFile.Declarations> annotation = Optional.ofNullable(undeclared.remove(name));
            String className = annotation.map(ClassFile.Declarations::name)
                    .orElse(DescriptorRepair.text(bean, "ejb-class"));
            all.add(new EnterpriseBean(module, name, bean.getLocalName(), annotated,
                    classes.hierarchy(module, className), annotation, Optional.of(bean)));
        }
        undeclared.forEach((name, type) -> all.add(new EnterpriseBean(module, name, type.beanType(), true,
                classes.hierarchy(module, type.name()), Optional.of(type), Optional.empty())));
        return all;
    }

    private static List<Element> declarations(Element root) {
        return XmlDocuments.children(root, "enterprise-beans").stream()
                .flatMap(all -> XmlDocuments.children(all, ".*").stream()).toList();
    }

    private static boolean isAnnotated(Element root) {
        return !root.getAttribute("metadata-complete").equals("true")
                && root.getAttribute("version").compareTo(root.getLocalName().equals("web-app") ? "2.5" : "3") >= 0;
    }

    /**
     * WebSphere lets a descriptor declare an injected queue again as any kind of reference. Payara takes the kind from
     * the field's type, and refuses a second declaration as a resource-ref or without a type. Returns what was done.
     */
    List<String> removeInjectedDestinations(Element root) {
        List<String> repairs = new ArrayList<>();
        if (!isAnnotated(root)) {
            return repairs;
        }
        if (root.getLocalName().equals("web-app")) {
            repair(root, List.of(""), repairs);
        }
        declarations(root).forEach(bean -> repair(bean, XmlDocuments.texts(bean, "ejb-name|ejb-class"), repairs));
        return repairs;
    }

    private void repair(Element component, List<String> owners, List<String> repairs) {
        for (Element reference : XmlDocuments.children(component, "resource-ref|resource-env-ref")) {
            String name = String.join("", XmlDocuments.texts(reference, "(res|resource-env)-ref-name"));
            if (XmlDocuments.texts(reference, "resource-env-ref-type|injection-target").isEmpty()
                    && owners.stream().anyMatch(owner -> uses.contains(new Use(owner, name)))) {
                component.removeChild(reference);
                repairs.add("removed the " + reference.getLocalName() + " " + name + ", which @Resource declares");
            }
        }
    }
}
