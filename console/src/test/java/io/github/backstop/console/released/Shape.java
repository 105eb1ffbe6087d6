// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a program can rely on in an answer: JSON fields and their types, the place of each column, the names of
 * {@code name: value} lines, and metric series. Values and sentences are left out.
 */
final class Shape {

    private static final JsonProvider JSON = JsonProvider.provider();
    private static final Pattern HEADING = Pattern.compile("[a-z]\\w*( {2,}[a-z]\\w*)+");
    private static final Pattern NAMED = Pattern.compile(" *([\\w.]+):( .*)?");
    private static final Pattern SAMPLE = Pattern.compile("(backstop_\\w+)(\\{.*})? \\S+");
    private static final Pattern LABEL = Pattern.compile("\\w+=\"[^\"]*\"");

    /** A later answer may add details, such as labels. */
    private record Part(String name, List<String> details) {

        boolean covers(Part earlier) {
            return name.equals(earlier.name) && details.containsAll(earlier.details);
        }

        @Override
        public String toString() {
            return details.isEmpty() ? name : name + " " + details;
        }
    }

    private final Set<Part> parts = new LinkedHashSet<>();

    private Shape(String text) {
        if (text.startsWith("{")) {
            addJson("", JSON.createReader(new StringReader(text)).readValue());
        } else {
            text.lines().forEach(this::addLine);
        }
    }

    /** Returns what the recorded answer has and the current one lacks. */
    static List<String> lost(String recorded, String current) {
        Shape now = new Shape(current);
        return new Shape(recorded).parts.stream()
                .filter(part -> now.parts.stream().noneMatch(other -> other.covers(part))).map(Part::toString).toList();
    }

    private void addJson(String path, JsonValue value) {
        parts.add(new Part("field " + path, switch (value.getValueType()) {
            case NULL -> List.<String>of();
            case TRUE, FALSE -> List.of("BOOLEAN");
            default -> List.of(value.getValueType().name());
        }));
        if (value instanceof JsonObject object) {
            object.forEach((name, field) -> addJson(path + "." + name, field));
        } else if (value instanceof JsonArray array) {
            array.forEach(element -> addJson(path + "[]", element));
        }
    }

    private void addLine(String line) {
        Matcher sample = SAMPLE.matcher(line);
        Matcher named = NAMED.matcher(line);
        if (sample.matches()) {
            parts.add(new Part("series " + sample.group(1),
                    LABEL.matcher(line).results().map(MatchResult::group).toList()));
        } else if (line.startsWith("# TYPE ")) {
            parts.add(new Part(line, List.of()));
        } else if (HEADING.matcher(line).matches()) {
            String[] columns = line.split(" +", -1);
            for (int i = 0; i < columns.length; i++) {
                parts.add(new Part("column " + (i + 1) + " " + columns[i], List.of()));
            }
        } else if (named.matches()) {
            parts.add(new Part("line " + named.group(1), List.of()));
        }
    }
}
