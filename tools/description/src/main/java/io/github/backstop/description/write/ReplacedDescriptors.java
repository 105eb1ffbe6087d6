// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.ModuleMessaging;
import io.github.backstop.description.application.XmlDocuments;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Keeps the roles, the context root and the beans that are no JMS listeners when a server's descriptor is replaced.
 * They may hold passwords, so they go only into the archive that had them.
 */
final class ReplacedDescriptors {
    /** The old files that each new one replaces or hides. The server read the first that the module has. */
    private static final Map<String, List<String>> REPLACED = Map.of(
            "payara-ejb-jar.xml", List.of("payara-ejb-jar.xml"),
            "glassfish-ejb-jar.xml", List.of("glassfish-ejb-jar.xml", "sun-ejb-jar.xml"),
            "payara-web.xml", List.of("payara-web.xml", "glassfish-web.xml", "sun-web.xml"),
            "glassfish-web.xml", List.of("glassfish-web.xml", "sun-web.xml"),
            "jboss-ejb3.xml", List.of("jboss-ejb3.xml"),
            "jboss-web.xml", List.of("jboss-web.xml"));
    private static final String KEPT = "context-root|security(-role(-mapping)?|-domain)?";

    private ReplacedDescriptors() { }

    /** @param files the module's new descriptors by name, which are changed in place */
    static void keep(ModuleMessaging module, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Optional<Element> old = REPLACED.getOrDefault(file.getKey(), List.of()).stream()
                    .map(module.descriptors()::get).filter(Objects::nonNull).findFirst()
                    .flatMap(ReplacedDescriptors::parse);
            if (old.isPresent()) {
                Element root = XmlDocuments.parse(new ByteArrayInputStream(
                        file.getValue().getBytes(StandardCharsets.UTF_8)));
                for (Element section : XmlDocuments.children(root, ".*")) {
                    XmlDocuments.children(old.get(), section.getLocalName())
                            .forEach(from -> module.otherListeners().forEach(bean -> copy(bean, from, section)));
                }
                keepSettings(old.get(), root);
                XmlDocuments.children(root, "assembly-descriptor").forEach(section -> XmlDocuments.children(old.get(),
                        "assembly-descriptor").forEach(from -> keepSettings(from, section)));
                file.setValue(XmlDocuments.text(root));
            }
        }
    }

    private static void keepSettings(Element from, Element to) {
        Node first = to.getFirstChild();
        XmlDocuments.children(from, KEPT)
                .forEach(setting -> to.insertBefore(to.getOwnerDocument().importNode(setting, true), first));
    }

    private static Optional<Element> parse(byte[] descriptor) {
        try {
            return Optional.of(XmlDocuments.parse(new ByteArrayInputStream(descriptor)));
        } catch (IOException damaged) {
            return Optional.empty(); // no server can have read it
        }
    }

    private static void copy(String bean, Element from, Element to) {
        Map<String, Element> byElement = new LinkedHashMap<>();
        Stream.of("*", bean).flatMap(name -> entries(from, name).stream())
                .filter(entry -> !entry.getLocalName().matches(KEPT))
                .forEach(entry -> byElement.put(entry.getLocalName(), entry));
        if (!byElement.isEmpty()) {
            entries(to, bean).forEach(to::removeChild);
        }
        for (Element entry : byElement.values()) {
            Element copy = (Element) to.appendChild(to.getOwnerDocument().importNode(entry, true));
            XmlDocuments.children(copy, "ejb-name").forEach(name -> name.setTextContent(bean));
        }
    }

    private static List<Element> entries(Element section, String bean) {
        return XmlDocuments.children(section, ".*").stream().filter(entry -> XmlDocuments.children(entry, "ejb-name")
                .stream().anyMatch(name -> name.getTextContent().strip().equals(bean))).toList();
    }
}
