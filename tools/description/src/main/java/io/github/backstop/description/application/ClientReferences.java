// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.w3c.dom.Element;

/** The resource references of an application client, resolved as Payara does it. Payara ignores IBM's bindings. */
final class ClientReferences {
    private static final String REFERENCE = "(resource|resource-env|message-destination)-ref";
    private static final String TARGET = "(jndi|lookup|mapped)-name";

    /** By reference. Only that to a message destination has no default. */
    private final Map<String, Boolean> needsTarget = new TreeMap<>();
    private final Map<String, String> targets = new HashMap<>();
    private final Map<String, String> links = new HashMap<>();
    private final Map<String, String> destinations = new HashMap<>();
    private boolean ignoresAnnotations;

    /** Takes the standard descriptor, and then Payara's. */
    void add(Element root) {
        ignoresAnnotations |= root.getAttribute("metadata-complete").equals("true");
        for (Element reference : XmlDocuments.children(root, REFERENCE)) {
            String name = JndiNames.inEnvironment(DescriptorRepair.text(reference, ".*-ref-name"));
            needsTarget.putIfAbsent(name, reference.getLocalName().equals("message-destination-ref"));
            values(reference, TARGET).forEach(target -> targets.put(name, target));
            values(reference, "message-destination-link")
                    .forEach(link -> links.put(name, link.substring(link.indexOf('#') + 1)));
        }
        for (Element destination : XmlDocuments.children(root, "message-destination")) {
            String name = DescriptorRepair.text(destination, "message-destination-name");
            values(destination, TARGET).forEach(target -> destinations.put(name, target));
        }
    }

    /** Payara skips an empty element. */
    private static List<String> values(Element parent, String names) {
        return XmlDocuments.texts(parent, names).stream().filter(text -> !text.isEmpty()).toList();
    }

    /** Call it after the descriptors, which override the annotations. */
    void addAnnotations(ClassFile.Declarations mainClass) {
        for (ClassFile.Injection injection : mainClass.injections()) {
            if (ignoresAnnotations || injection.name().isEmpty()) {
                continue;
            }
            String name = JndiNames.inEnvironment(injection.name());
            needsTarget.putIfAbsent(name, injection.type().matches(".*\\.jms\\.(Queue|Topic)"));
            if (!injection.target().isEmpty()) {
                targets.putIfAbsent(name, injection.target());
            }
        }
    }

    /** Returns the names of the references for which Payara refuses the EAR. */
    List<String> unbound(Predicate<String> exists) {
        return needsTarget.keySet().stream().filter(name -> !resolves(name, exists)).toList();
    }

    private boolean resolves(String name, Predicate<String> exists) {
        String link = links.get(name);
        String target = link == null ? targets.get(name) : destinations.getOrDefault(link, link);
        if (target == null) {
            return !needsTarget.get(name);
        }
        if (needsTarget.containsKey(target)) {
            return true; // Payara's check takes any reference's name for a resource
        }
        return JndiNames.isScoped(target) || target.contains("://") || exists.test(target);
    }
}
