// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.edit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An element of a well-formed XML file, with its place in the text. A DOM would not do: writing one reorders
 * attributes and changes quotes and line breaks, and the user is to review the difference.
 */
final class EditableElement {
    private static final Pattern MARKUP = Pattern.compile("(?s)<!--.*?-->|<!\\[CDATA\\[.*?]]>|<\\?.*?\\?>|<![^>]*+>"
            + "|</[^>]*+>|<([^\\s/>]++)");
    private static final Pattern ATTRIBUTE = Pattern.compile("\\s++([^\\s=/>]++)\\s*+=\\s*+(\"[^\"]*+\"|'[^']*+')");

    final List<EditableElement> children = new ArrayList<>();
    final String name;
    final int line;

    private final TextEdit edit;
    private final Map<String, MatchResult> attributes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final int start;
    private int attributesEnd;
    private int contentStart;
    private int contentEnd;
    private int end;

    private EditableElement(TextEdit edit, String name, int start, int line) {
        this.edit = edit;
        this.name = name;
        this.start = start;
        this.line = line;
    }

    /** Returns the root. */
    static EditableElement parse(TextEdit edit) {
        EditableElement document = new EditableElement(edit, "", 0, 1);
        Deque<EditableElement> open = new ArrayDeque<>(List.of(document));
        Matcher markup = MARKUP.matcher(edit.text);
        int line = 1;
        int counted = 0;
        for (int at = 0; markup.find(at);) {
            at = markup.end();
            if (markup.group(1) != null) {
                line += edit.lineBreaks(counted, markup.start());
                counted = markup.start();
                EditableElement element = new EditableElement(edit, markup.group(1), markup.start(), line);
                open.element().children.add(element);
                at = element.readStartTag(at);
                if (!element.isEmptyTag()) {
                    open.push(element);
                }
            } else if (edit.text.startsWith("</", markup.start()) && open.size() > 1) {
                open.element().contentEnd = markup.start();
                open.pop().end = at;
            }
        }
        return document.children.isEmpty() ? document : document.children.get(0);
    }

    private int readStartTag(int nameEnd) {
        Matcher attribute = ATTRIBUTE.matcher(edit.text);
        attributesEnd = nameEnd;
        while (attribute.region(attributesEnd, edit.text.length()).lookingAt()) {
            attributes.put(attribute.group(1), attribute.toMatchResult());
            attributesEnd = attribute.end();
        }
        contentStart = Math.max(attributesEnd, edit.text.indexOf('>', attributesEnd) + 1);
        contentEnd = contentStart;
        end = contentStart;
        return end;
    }

    private boolean isEmptyTag() {
        return edit.text.startsWith("/>", contentStart - 2);
    }

    Stream<EditableElement> children(String childName) {
        return children.stream().filter(child -> child.name.equalsIgnoreCase(childName));
    }

    Stream<EditableElement> descendants() {
        return children.stream().flatMap(child -> Stream.concat(Stream.of(child), child.descendants()));
    }

    List<String> attributeNames() {
        return List.copyOf(attributes.keySet());
    }

    /** Returns a value as the file spells it, or an empty string. The case of the name does not matter. */
    String get(String attribute) {
        MatchResult found = attributes.get(attribute);
        return found == null ? "" : edit.text.substring(found.start(2) + 1, found.end(2) - 1);
    }

    /** Returns a value that may also be written as a child, as Liberty allows; or an empty string. */
    String setting(String setting) {
        return children(setting).map(EditableElement::text).findFirst().orElse(get(setting));
    }

    void changeSetting(String setting, String value) {
        children(setting).findFirst().ifPresentOrElse(
                child -> child.replace("<" + setting + ">" + value + "</" + setting + ">"), () -> set(setting, value));
    }

    void removeSetting(String setting) {
        children(setting).forEach(EditableElement::replace);
        MatchResult found = attributes.get(setting);
        if (found != null) {
            edit.replace(found.start(), found.end(), "");
        }
    }

    String text() {
        return edit.text.substring(contentStart, contentEnd).strip();
    }

    void set(String attribute, String value) {
        MatchResult found = attributes.get(attribute);
        if (found == null) {
            edit.insert(attributesEnd, " " + attribute + "=\"" + value + '"');
        } else {
            edit.replace(found.start(2) + 1, found.end(2) - 1, value);
        }
    }

    void rename(String other) {
        edit.replace(start + 1, start + 1 + name.length(), other);
        if (!isEmptyTag()) {
            edit.replace(contentEnd + 2, contentEnd + 2 + name.length(), other);
        }
    }

    void wrap(String before, String after) {
        edit.insert(start, before);
        edit.insert(end, after);
    }

    /** Puts the given elements in this one's place. */
    void replace(String... elements) {
        edit.replace(start, end, String.join(edit.lineBreakAt(start), elements));
    }

    void addAfter(String element) {
        edit.insert(end, edit.lineBreakAt(start) + element);
    }

    void addBefore(String element) {
        edit.insert(start, element + edit.lineBreakAt(start));
    }

    void addChild(String element) {
        if (!children.isEmpty()) {
            children.get(children.size() - 1).addAfter(element);
        } else if (isEmptyTag()) {
            edit.replace(end - 2, end, ">" + element + "</" + name + ">");
        } else {
            edit.insert(contentEnd, element);
        }
    }
}
