// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.w3c.dom.Element;

/** Adds activation properties to a module's jboss-ejb3.xml. WildFly has no other place for a port's defaults. */
public final class WildFlyBeans {
    private static final String BEFORE_ACTIVATION = "description|display-name|icon|ejb-name|mapped-name|ejb-class"
            + "|messaging-type|timeout-method|timer|transaction-type|message-destination-(type|link)";

    private WildFlyBeans() { }

    /** Returns the start tag of the descriptor, without its brackets. */
    public static String root(Namespace namespace) {
        return namespace == Namespace.JAVAX ? """
                jboss:ejb-jar xmlns:jboss="http://www.jboss.com/xml/ns/javaee" xmlns="http://java.sun.com/xml/ns/javaee"
                               xmlns:r="urn:resource-adapter-binding" version="3.1" impl-version="2.0"\
                """ : """
                jboss:ejb-jar xmlns:jboss="urn:jboss:jakarta:2.0" xmlns="https://jakarta.ee/xml/ns/jakartaee"
                               xmlns:r="urn:resource-adapter-binding:2.0" version="4.0" impl-version="2.0"\
                """;
    }

    /**
     * Returns the descriptor with the properties added.
     *
     * @param descriptor the module's own, if it has one
     * @param properties by the names of the beans
     */
    public static String withProperties(Optional<byte[]> descriptor, Namespace namespace,
                                        Map<String, Map<String, String>> properties) throws IOException {
        Element root = XmlDocuments.parse(new ByteArrayInputStream(descriptor.orElse(("<" + root(namespace) + "/>")
                .getBytes(StandardCharsets.UTF_8))));
        Element beans = child(root, "enterprise-beans", "module-name|description|display-name|icon");
        Map<String, Element> declared = new HashMap<>();
        XmlDocuments.children(beans, "message-driven|ejb")
                .forEach(bean -> declared.put(DescriptorRepair.text(bean, "ejb-name"), bean));
        properties.forEach((name, own) -> {
            Element bean = declared.computeIfAbsent(name, key -> {
                Element added = add(beans, "message-driven", null);
                add(added, "ejb-name", null).setTextContent(name);
                return added;
            });
            Element activation = child(bean, "activation-config", BEFORE_ACTIVATION);
            own.forEach((property, value) -> {
                Element added = add(activation, "activation-config-property", null);
                add(added, "activation-config-property-name", null).setTextContent(property);
                add(added, "activation-config-property-value", null).setTextContent(value);
            });
        });
        return XmlDocuments.text(root);
    }

    /** Returns a child, which is added where the schema wants it if it is missing. */
    private static Element child(Element parent, String name, String earlierNames) {
        List<Element> existing = XmlDocuments.children(parent, name);
        if (!existing.isEmpty()) {
            return existing.get(0);
        }
        for (Element sibling : XmlDocuments.children(parent, ".*")) {
            if (!sibling.getLocalName().matches(earlierNames)) {
                return add(parent, name, sibling);
            }
        }
        return add(parent, name, null);
    }

    /** The root is in WildFly's namespace, and these elements are in the file's default one. */
    private static Element add(Element parent, String name, Element next) {
        Element child = parent.getOwnerDocument().createElementNS(parent.lookupNamespaceURI(null), name);
        parent.insertBefore(child, next);
        return child;
    }
}
