// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/** Corrects what WebSphere accepts in a deployment descriptor, and a server that validates it refuses. */
public final class DescriptorRepair {
    /** The children of a bean, in an order that satisfies every version of the schema. */
    private static final List<String> BEAN_ORDER = List.of("description", "display-name", "icon", "small-icon",
            "large-icon", "ejb-name", "mapped-name", "home", "remote", "local-home", "local", "business-local",
            "business-remote", "local-bean", "service-endpoint", "ejb-class", "session-type", "messaging-type",
            "transaction-type", "message-selector", "acknowledge-mode", "message-driven-destination",
            "message-destination-type", "message-destination-link", "activation-config", "env-entry", "ejb-ref",
            "ejb-local-ref", "service-ref", "resource-ref", "resource-env-ref", "message-destination-ref");
    /** The elements whose ids .xmi bindings refer to. */
    private static final Pattern BOUND = Pattern.compile("session|entity|message-driven|ejb-jar|web-app|.*-ref");
    private static final String REFERENCE_NAME = "(res|resource-env|message-destination)-ref-name|env-entry-name";

    private final Element root;
    private final List<String> repairs = new ArrayList<>();

    private DescriptorRepair(Element root) {
        this.root = root;
    }

    /** Repairs the document in place, and returns what was done. */
    public static List<String> apply(Element root) {
        DescriptorRepair repair = new DescriptorRepair(root);
        repair.duplicateIds();
        repair.referenceNames();
        repair.urlPatterns();
        XmlDocuments.children(root, "enterprise-beans").stream()
                .flatMap(all -> XmlDocuments.children(all, "session|message-driven").stream()).forEach(repair::bean);
        return repair.repairs;
    }

    private void duplicateIds() {
        Map<String, Element> owners = new HashMap<>();
        NodeList all = root.getOwnerDocument().getElementsByTagName("*");
        for (int i = 0, count = all.getLength(); i < count; i++) {
            Element element = (Element) all.item(i);
            String id = element.getAttribute("id");
            Element earlier = id.isEmpty() ? null : owners.putIfAbsent(id, element);
            if (earlier != null) {
                boolean takesOver = BOUND.matcher(element.getLocalName()).matches();
                Element loser = takesOver ? owners.put(id, element) : element;
                loser.removeAttribute("id");
                repairs.add("removed the repeated id " + id + " from " + loser.getLocalName());
            }
        }
    }

    /** As {@link AnnotationRepair} does, so that descriptor, annotation and bindings have one spelling. */
    private void referenceNames() {
        for (Element element : XmlDocuments.descendants(root, REFERENCE_NAME)) {
            String name = element.getTextContent().strip();
            if (!JndiNames.inEnvironment(name).equals(name)) {
                element.setTextContent(JndiNames.inEnvironment(name));
                repairs.add("removed java:comp/env/ from the name " + JndiNames.inEnvironment(name));
            }
        }
    }

    /** WebSphere lets a path begin without a slash. */
    private void urlPatterns() {
        for (Element element : XmlDocuments.descendants(root, "url-pattern")) {
            String pattern = element.getTextContent().strip();
            if (!pattern.matches("(?s)|/.*|\\*\\..*")) {
                element.setTextContent("/" + pattern);
                repairs.add("put a slash before the url-pattern " + ClassFile.oneLine(pattern));
            }
        }
    }

    /** Returns the patterns with both a path and an extension, for which the Servlet API has no equivalent. */
    static List<String> invalidUrlPatterns(Element root) {
        return XmlDocuments.descendants(root, "url-pattern").stream().map(element -> element.getTextContent().strip())
                .filter(pattern -> pattern.contains("/") && pattern.contains("*.")).toList();
    }

    static String text(Element parent, String child) {
        return XmlDocuments.texts(parent, child).stream().findFirst().orElse("");
    }

    private void bean(Element bean) {
        String name = text(bean, "ejb-name");
        boolean added = root.getAttribute("version").compareTo("3") < 0
                && XmlDocuments.children(bean, "transaction-type").isEmpty();
        if (added) {
            XmlDocuments.append(bean, "transaction-type").setTextContent("Container");
            repairs.add("gave " + name + " the transaction-type Container");
        }
        List<Element> known = XmlDocuments.children(bean, String.join("|", BEAN_ORDER));
        List<Element> sorted = known.stream()
                .sorted(Comparator.comparingInt(child -> BEAN_ORDER.indexOf(child.getLocalName()))).toList();
        // before EJB 3, the other children all come last; later ones fall in between
        if (!sorted.equals(known) && (root.getAttribute("version").compareTo("3") < 0
                || known.size() == XmlDocuments.children(bean, ".*").size())) {
            List<Element> others = XmlDocuments.children(bean, ".*").stream().filter(one -> !known.contains(one))
                    .toList();
            Stream.concat(sorted.stream(), others.stream()).forEach(bean::appendChild);
            if (!added) {
                repairs.add("put the elements of " + name + " in the schema's order");
            }
        }
    }
}
