// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes indented XML. */
public final class XmlWriter {
    private final StringBuilder xml = new StringBuilder();
    private final Deque<String> open = new ArrayDeque<>();

    /** Opens an element. The tag may include constant attributes. */
    public XmlWriter open(String tag) {
        return open(tag, Map.of());
    }

    public XmlWriter open(String tag, Map<String, String> attributes) {
        line(start(tag, attributes) + ">");
        open.push(tag.split(" ", 2)[0]);
        return this;
    }

    public XmlWriter empty(String name, Map<String, String> attributes) {
        return line(start(name, attributes) + "/>");
    }

    public XmlWriter text(String name, String text) {
        return text(name, Map.of(), text);
    }

    public XmlWriter text(String name, Map<String, String> attributes, String text) {
        return line(start(name, attributes) + ">" + Quoting.xml(text) + "</" + name + ">");
    }

    public XmlWriter close() {
        return line("</" + open.pop() + ">");
    }

    /** Closes what is still open. */
    public String finish() {
        while (!open.isEmpty()) {
            close();
        }
        return xml.toString();
    }

    private static String start(String tag, Map<String, String> attributes) {
        return attributes.entrySet().stream().map(one -> " " + one.getKey() + "=\"" + Quoting.xml(one.getValue()) + '"')
                .collect(Collectors.joining("", "<" + tag, ""));
    }

    private XmlWriter line(String text) {
        xml.append("  ".repeat(open.size())).append(text).append('\n');
        return this;
    }
}
