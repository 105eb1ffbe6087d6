// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An element by its local name, as the prefixes of XMI change from version to version. Attributes of the XMI namespace
 * are called {@code xmi:type} and {@code xmi:id}, whatever prefix they have.
 */
public final class XmlElement {
    private final Map<String, String> attributes = new LinkedHashMap<>();
    private final List<XmlElement> children = new ArrayList<>();
    final StringBuilder text = new StringBuilder();
    private final Source source;
    private String name;

    public XmlElement(String name, Source source) {
        this.name = name;
        this.source = source;
    }

    public String name() {
        return name;
    }

    public void rename(String other) {
        name = other;
    }

    /** Returns the element's own map, which a reader may change. */
    public Map<String, String> attributes() {
        return attributes;
    }

    /** Returns the element's own list, which a reader may change. */
    public List<XmlElement> children() {
        return children;
    }

    public Source source() {
        return source;
    }

    /** Empty if there is none. */
    public String get(String attribute) {
        return attributes.getOrDefault(attribute, "").strip();
    }

    /** An attribute of the first child of that name; empty if there is none. */
    public String get(String child, String attribute) {
        return children(child).map(found -> found.get(attribute)).findFirst().orElse("");
    }

    /** The id in a child's {@code href="META-INF/ejb-jar.xml#id"}. */
    String referencedId(String child) {
        String href = get(child, "href");
        return href.substring(href.indexOf('#') + 1);
    }

    /** The file's real root: this element, or the one that {@code xmi:XMI} wraps. */
    public XmlElement requireRoot(String file, String expected) throws UnreadableInputException {
        if (name.equals(expected)) {
            return this;
        }
        return children(expected).filter(child -> name.equals("XMI")).findFirst().orElseThrow(() ->
                new UnreadableInputException(source, "this is not WebSphere's " + file + ": its root element is "
                        + name + ", not " + expected));
    }

    /** The text in it, without the blanks around. */
    public String text() {
        return XmlFile.oneLine(text.toString()).strip();
    }

    /** Of the first child of that name; empty if there is none. */
    public String textOf(String child) {
        return children(child).map(XmlElement::text).findFirst().orElse("");
    }

    public Stream<XmlElement> children(String childName) {
        return children.stream().filter(child -> child.name.equals(childName));
    }

    /** All below it, at any depth, in the order of the file. */
    public Stream<XmlElement> descendants(String childName) {
        return descendants().filter(child -> child.name.equals(childName));
    }

    private Stream<XmlElement> descendants() {
        return children.stream().flatMap(child -> Stream.concat(Stream.of(child), child.descendants()));
    }

    /** Whether its {@code xmi:type} is that class, of whatever package: {@code applicationserver:ApplicationServer}. */
    public boolean is(String type) {
        return kind().equals(type);
    }

    /** The class of its {@code xmi:type}, or, where there is none, its own name. */
    public String kind() {
        String type = get("xmi:type");
        return type.isEmpty() ? name : type.substring(type.lastIndexOf(':') + 1);
    }
}
