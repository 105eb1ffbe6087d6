// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.internal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** What the classes of one module declare, and the repairs of its descriptors that depend on it. */
final class ModuleClasses {
    /** @param owner a class or a bean; empty for the module as a whole */
    private record Use(String owner, String reference) { }

    private final Set<Use> uses = new HashSet<>();
    private final Set<String> beans = new HashSet<>();

    void add(ClassFile.Declarations type) {
        beans.add(type.beanName());
        type.injections().stream().filter(ClassFile.Injection::isDestination).forEach(injection ->
                Stream.of("", type.name(), type.beanName())
                        .forEach(owner -> uses.add(new Use(owner, JndiNames.inEnvironment(injection.name())))));
    }

    /** Payara refuses a permission or a transaction attribute of a bean that is gone. Returns what was done. */
    List<String> removeAbsentBeans(Element ejbJar) {
        Set<String> known = new HashSet<>(beans);
        XmlDocuments.children(ejbJar, "enterprise-beans").forEach(all -> XmlDocuments.children(all, ".*")
                .forEach(bean -> known.addAll(texts(bean, "ejb-name"))));
        return DescriptorRepair.removeMethods(ejbJar, ".*", bean -> !known.contains(bean)).stream()
                .map(bean -> "removed the methods of " + bean + ", a bean that the module does not have").toList();
    }

    /**
     * WebSphere lets a descriptor declare an injected queue again as any kind of reference. Payara takes the kind from
     * the field's type, and refuses a second declaration as a resource-ref or without a type. Returns what was done.
     */
    List<String> removeInjectedDestinations(Element root) {
        List<String> repairs = new ArrayList<>();
        boolean web = root.getLocalName().equals("web-app");
        if (root.getAttribute("metadata-complete").equals("true")
                || root.getAttribute("version").compareTo(web ? "2.5" : "3") < 0) {
            return repairs;
        }
        if (web) {
            repair(root, List.of(""), repairs);
        }
        XmlDocuments.children(root, "enterprise-beans").forEach(all -> XmlDocuments.children(all, ".*").forEach(bean ->
                repair(bean, texts(bean, "ejb-name|ejb-class"), repairs)));
        return repairs;
    }

    private void repair(Element component, List<String> owners, List<String> repairs) {
        for (Element reference : XmlDocuments.children(component, "resource-ref|resource-env-ref")) {
            String name = String.join("", texts(reference, "(res|resource-env)-ref-name"));
            if (texts(reference, "resource-env-ref-type|injection-target").isEmpty()
                    && owners.stream().anyMatch(owner -> uses.contains(new Use(owner, name)))) {
                component.removeChild(reference);
                repairs.add("removed the " + reference.getLocalName() + " " + name + ", which @Resource declares");
            }
        }
    }

    private static List<String> texts(Element parent, String children) {
        return XmlDocuments.children(parent, children).stream().map(one -> one.getTextContent().strip()).toList();
    }
}
