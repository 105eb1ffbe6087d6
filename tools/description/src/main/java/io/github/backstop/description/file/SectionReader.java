// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.common.property.Spelling;
import io.github.backstop.description.model.EntryValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Reads YAML by the format's shapes. It notes the line of each key, and what does not fit. */
final class SectionReader {
    private static final Set<Tag> IMPLICIT = Set.of(Tag.STR, Tag.NULL, Tag.MAP, Tag.SEQ);
    /** Aliases can make a small file stand for a huge one. */
    private static final int MOST_KEYS = 1_000_000;

    final Map<List<String>, Integer> lines = new HashMap<>();
    final List<GivenValue> values = new ArrayList<>();
    /** What keeps the file from being read as a description. */
    final List<Problem> problems = new ArrayList<>();
    /** Names that could be read, but are not allowed. */
    final List<Problem> invalidNames = new ArrayList<>();
    private final Path file;

    SectionReader(Path file) {
        this.file = file;
    }

    Section read() throws InvalidDescriptionException {
        Section root = mapping(YamlDocument.read(file), Format.ROOT, List.of());
        String format = root.text("format");
        if (format.matches("[1-9]\\d*") && !format.equals(Format.NUMBER)) {
            throw new InvalidDescriptionException(new Problem(file, lines.get(List.of("format")),
                    "format " + format + " needs a newer Backstop. This one reads format " + Format.NUMBER));
        }
        return root;
    }

    private Section mapping(Node node, Shape shape, List<String> keys) throws InvalidDescriptionException {
        Section section = new Section();
        String subject = keys.isEmpty() ? "the file" : keys.get(keys.size() - 1);
        if (!(node instanceof MappingNode mapping)) {
            complain(node, subject + (isEmpty(node) ? " is empty. Fill it in, remove it, or write {}"
                    : " must have lines of the form key: value"));
            return section;
        }
        for (NodeTuple entry : mapping.getValue()) {
            entry(entry, mapping, shape, keys, section);
        }
        if (shape instanceof Shape.Fields fields) {
            fields.required().stream().filter(name -> !lines.containsKey(with(keys, name))).forEach(name ->
                    problems.add(new Problem(file, lines.getOrDefault(keys, 1), subject + " needs the key " + name)));
        }
        return section;
    }

    private void entry(NodeTuple entry, MappingNode parent, Shape outer, List<String> above, Section section)
            throws InvalidDescriptionException {
        Node node = entry.getValueNode();
        if (!(entry.getKeyNode() instanceof ScalarNode key) || !IMPLICIT.containsAll(List.of(key.getTag(),
                node.getTag()))) {
            complain(entry.getKeyNode(), "a name or value that starts with !, { or [ needs quotes");
            return;
        }
        if (parent.getFlowStyle() == FlowStyle.FLOW && isEmpty(node)) {
            // the key is probably the rest of a value, which may be secret
            complain(key, "a key has no value. Within { }, put quotes around a value with a comma");
            return;
        }
        String name = key.getValue();
        List<String> keys = with(above, name);
        Integer earlier = lines.putIfAbsent(keys, line(key));
        if (lines.size() > MOST_KEYS) {
            throw new InvalidDescriptionException(new Problem(file, 0, "has more than " + MOST_KEYS + " keys"));
        }
        if (earlier != null) {
            complain(key, name + " is already on line " + earlier + ". Keep one of them");
            return;
        }
        Shape shape = shapeOf(key, outer, above);
        if (shape instanceof Shape.Value value) {
            section.put(name, text(node, value, keys));
        } else if (shape instanceof Shape.Values list) {
            section.put(name, list(node, list, keys));
        } else if (shape != null) {
            section.put(name, mapping(node, shape, keys));
        }
    }

    /** Returns null for a key that the format does not have there. */
    private Shape shapeOf(ScalarNode key, Shape outer, List<String> above) {
        String name = key.getValue();
        if (outer instanceof Shape.Named named) {
            if (!named.names().contains(name)) {
                invalidNames.add(new Problem(file, line(key), name + " is invalid; expected " + named.names().text()));
            }
            return named.each();
        }
        Map<String, Shape> fields = ((Shape.Fields) outer).fields();
        if (!fields.containsKey(name)) {
            complain(key, (above.isEmpty() ? "the file" : above.get(above.size() - 1)) + " cannot have the key " + name
                    + hint(name, fields));
        }
        return fields.get(name);
    }

    private static String hint(String name, Map<String, Shape> fields) {
        if (fields.get("activation") instanceof Shape.Fields activation && activation.fields().containsKey(name)) {
            return " (did you mean it below activation?)";
        }
        return Spelling.hint(name, fields.keySet());
    }

    private List<String> list(Node node, Shape.Values shape, List<String> keys) {
        if (!(node instanceof SequenceNode list) || list.getValue().isEmpty()) {
            complain(node, keys.get(keys.size() - 1) + " must be a list of values, such as [a, b]");
            return List.of();
        }
        return list.getValue().stream().map(item -> text(item, shape.each(), keys)).toList();
    }

    private String text(Node node, Shape.Value shape, List<String> keys) {
        String name = keys.get(keys.size() - 1);
        if (!(node instanceof ScalarNode scalar) || !IMPLICIT.contains(node.getTag())) {
            complain(node, name + " must have a single value. One that starts with !, { or [ needs quotes");
            return "";
        }
        if (isEmpty(node) || (scalar.getValue().isBlank() && shape.content() != Shape.Content.ENTRY)) {
            complain(node, name + " has no value. Remove the line, or put quotes around a value that starts with # "
                    + "or &");
            return "";
        }
        values.add(new GivenValue(name, line(node), shape, shape.content() == Shape.Content.ENTRY
                ? EntryValues.withoutEscapes(scalar.getValue()) : scalar.getValue()));
        return scalar.getValue();
    }

    private static boolean isEmpty(Node node) {
        return node instanceof ScalarNode scalar && scalar.isPlain() && scalar.getValue().isEmpty();
    }

    private static List<String> with(List<String> keys, String key) {
        return Stream.concat(keys.stream(), Stream.of(key)).toList();
    }

    private static int line(Node node) {
        return node.getStartMark().orElseThrow().getLine() + 1;
    }

    private void complain(Node at, String text) {
        problems.add(new Problem(file, line(at), text));
    }
}
