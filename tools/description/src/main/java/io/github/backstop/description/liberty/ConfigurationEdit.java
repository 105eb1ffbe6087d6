// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import io.github.backstop.description.application.Origin.ConfigElement;
import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.write.XmlWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXParseException;

/**
 * Makes changes in the configuration, without saving them. An object is changed in the file that has it, and keeps its
 * id, by which Liberty recovers, and all that the description cannot say.
 */
final class ConfigurationEdit {
    private static final ConfigElement NOTHING = LibertyElements.element("", Map.of());

    private final LibertyConfiguration configuration;
    private final FoundObjects found;

    ConfigurationEdit(LibertyConfiguration configuration) {
        this.configuration = configuration;
        found = new FoundObjects(configuration);
    }

    void make(Change change) throws IOException, RefusedException {
        ServerObject object = change.object();
        List<Element> present = found.elements(object.id());
        Optional<String> otherAdapter = found.otherAdapter(object.id());
        if (otherAdapter.isPresent()) {
            throw new RefusedException("Liberty has " + object.name() + " for another resource adapter, in an element "
                    + "with " + otherAdapter.get() + ". Remove that element, or choose another name in the file.");
        }
        if (change.isRemoval()) {
            remove(object, present);
        } else if (!present.isEmpty()) {
            // An object that is added because its file is missing has its element already.
            ServerObject before = change.isAddition() ? found.object(object.id()) : change.before().orElseThrow();
            if (object.kind() == Kind.FACTORY) {
                changePool(before, object, present);
            }
            patch(present, own(before), own(object));
        } else if (change.isAddition()) {
            for (ConfigElement element : LibertyElements.of(object)) {
                add(element);
            }
        }
    }

    void add(ConfigElement element) throws IOException {
        Element root = configuration.own().root();
        List<Element> features = FoundObjects.children(List.of(root), "featureManager");
        if (element.name().equals("featureManager") && !features.isEmpty()) {
            append(features.get(0), element.children().get(0));
        } else {
            append(root, element);
        }
    }

    private void remove(ServerObject object, List<Element> present) {
        if (LibertyElements.isSetting(object, LibertyElements.FEATURE)) {
            // The team's other applications may need a feature that its own files name.
            present.stream().filter(this::isOwn).forEach(ConfigurationEdit::delete);
        } else if (object.kind() == Kind.SETTING && !LibertyElements.isSetting(object, LibertyElements.JNDI_STRING)) {
            present.forEach(element -> object.properties().keySet().forEach(element::removeAttribute));
            present.stream().filter(element -> !element.hasAttributes() && !element.hasChildNodes())
                    .forEach(ConfigurationEdit::delete);
        } else {
            if (object.kind() == Kind.FACTORY) {
                found.withId("connectionManager", object.property(LibertyElements.NAME)).stream().filter(this::isOwn)
                        .forEach(ConfigurationEdit::delete);
            }
            present.forEach(ConfigurationEdit::delete);
        }
    }

    /** A factory's pool is an element of its own, unless somebody has written it by hand. */
    private void changePool(ServerObject before, ServerObject after, List<Element> factory) throws IOException {
        List<ConfigElement> wanted = LibertyElements.of(after);
        List<Element> pool = found.nestedOrNamed(factory, "connectionManager");
        if (wanted.size() == 1) {
            return;
        }
        if (pool.isEmpty()) {
            add(wanted.get(0));
            return;
        }
        patch(pool, LibertyElements.element("connectionManager", LibertyElements.attributes(LibertyElements.ID,
                before.property(LibertyElements.NAME), "maxPoolSize", before.property(LibertyElements.POOL_SIZE))),
                wanted.get(0));
        pool.stream().filter(element -> factory.contains(element.getParentNode()))
                .forEach(nested -> nested.getOwnerDocument().getDocumentElement().appendChild(nested));
    }

    private void patch(List<Element> merged, ConfigElement before, ConfigElement after) throws IOException {
        Set<String> names = new LinkedHashSet<>(after.attributes().keySet());
        names.addAll(before.attributes().keySet());
        names.removeIf(name -> Objects.equals(before.attributes().get(name), after.attributes().get(name)));
        Element last = merged.get(merged.size() - 1);
        for (String name : names) {
            Element holder = merged.stream().filter(element -> element.hasAttribute(name))
                    .reduce((first, second) -> second).orElse(merged.get(0));
            if (after.attributes().containsKey(name)) {
                holder.setAttribute(name, after.attributes().get(name));
            } else {
                merged.forEach(element -> element.removeAttribute(name));
            }
        }
        if (!before.name().equals(after.name()) && !before.name().isEmpty() && !after.name().isEmpty()) {
            merged.forEach(element -> element.getOwnerDocument().renameNode(element, null, after.name()));
        }
        for (String role : Stream.concat(before.children().stream(), after.children().stream())
                .map(child -> FoundObjects.role(child.name())).distinct().toList()) {
            patchChild(merged, last, role, child(before, role), child(after, role));
        }
    }

    private void patchChild(List<Element> merged, Element last, String role, ConfigElement before, ConfigElement after)
            throws IOException {
        if (before.equals(after)) {
            return;
        }
        if (role.equals("jdbcDriver")) {
            FoundObjects.children(merged, role).forEach(ConfigurationEdit::delete);
            merged.forEach(element -> element.removeAttribute("jdbcDriverRef"));
            append(last, after);
            return;
        }
        List<Element> present = found.nestedOrNamed(merged, role);
        if (present.isEmpty()) {
            append(last, after);
        } else {
            patch(present, before, after);
        }
    }

    private boolean isOwn(Element element) {
        return element.getOwnerDocument().equals(configuration.own().root().getOwnerDocument());
    }

    private static ConfigElement own(ServerObject object) {
        List<ConfigElement> elements = LibertyElements.of(object);
        return elements.get(elements.size() - 1);
    }

    private static ConfigElement child(ConfigElement parent, String role) {
        return parent.children().stream().filter(child -> FoundObjects.role(child.name()).equals(role)).findFirst()
                .orElse(NOTHING);
    }

    private static void append(Element parent, ConfigElement element) throws IOException {
        Document document = parent.getOwnerDocument();
        String outer = parent.equals(document.getDocumentElement()) ? "\n" : "\n  ";
        XmlWriter xml = new XmlWriter();
        LibertyElements.write(xml, element);
        try {
            Document parsed = ConfigFile.parse(xml.finish().strip().replace("\n", outer + "  ")
                    .getBytes(StandardCharsets.UTF_8));
            deleteSpace(parent.getLastChild());
            parent.appendChild(document.createTextNode(outer + "  "));
            parent.appendChild(document.importNode(parsed.getDocumentElement(), true));
            parent.appendChild(document.createTextNode(outer));
        } catch (SAXParseException notXml) {
            throw new IOException("Liberty cannot take the element " + element.name(), notXml);
        }
    }

    private static void delete(Element element) {
        if (element.getParentNode() != null) {
            deleteSpace(element.getPreviousSibling());
            element.getParentNode().removeChild(element);
        }
    }

    private static void deleteSpace(Node node) {
        if (node != null && node.getNodeType() == Node.TEXT_NODE && node.getNodeValue().isBlank()) {
            node.getParentNode().removeChild(node);
        }
    }
}
