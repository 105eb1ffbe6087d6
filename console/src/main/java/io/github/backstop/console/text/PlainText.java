// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.text;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.formats.internal.TextCut;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.JsonValue.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An answer of the API for people: a list of objects is a table, anything else a line for each value. */
public final class PlainText {

    static final String EMPTY = "-";
    private static final int WIDEST = 100;
    /** An id is of no use in part, and a cause comes at the end of its text. */
    private static final Set<String> NEVER_CUT = Set.of("id", "messageId", "text", "cause", "message", "reason",
            "pauseCause", "problem", "diagnosis", "action",
                    "shortCause");

    private final StringBuilder text = new StringBuilder();

    private PlainText() {
    }

    public static String of(Map<String, JsonValue> json) {
        PlainText plain = new PlainText();
        if (json.size() == 1 && json.get("message") instanceof JsonString message) {
            return SafeText.lines(message.getString()) + "\n";
        }
        json.forEach((name, value) -> plain.value(name, value, json.size() == 1));
        return SafeText.lines(plain.text.toString());
    }

    private void value(String name, JsonValue value, boolean alone) {
        if (value instanceof JsonArray array && !array.isEmpty() && array.get(0) instanceof JsonObject) {
            text.append(alone ? "" : name + ":\n");
            table(array);
        } else if (value instanceof JsonObject object) {
            object.forEach((inner, innerValue) -> value(name + "." + SafeText.line(inner), innerValue, false));
        } else if (value instanceof JsonArray array) {
            text.append(alone ? "" : name + ": ").append(array.isEmpty() ? "none" : String.join(", ",
                    array.stream().map(PlainText::plain).toList())).append('\n');
        } else if (!plain(value).isEmpty()) {
            text.append(name).append(": ").append(plain(value).strip().replace("\n", "\n  ")).append('\n');
        }
    }

    private void table(JsonArray rows) {
        List<String> names = new ArrayList<>(rows.getJsonObject(0).keySet());
        names.removeIf(name -> !isPlain(rows.getJsonObject(0).get(name)));
        table(names, rows.getValuesAs(JsonObject.class).stream().map(row -> cells(row, names)).toList(),
                Integer.MAX_VALUE).forEach(line -> text.append(line).append('\n'));
    }

    /** A cell that is longer than {@code widest} does not widen its column. */
    static List<String> table(List<String> headings, List<List<String>> rows, int widest) {
        List<List<String>> all = Stream.concat(Stream.of(headings), rows.stream()).toList();
        int[] widths = IntStream.range(0, headings.size()).map(column -> all.stream()
                .mapToInt(row -> row.get(column).length()).filter(width -> width <= widest).max().orElse(0))
                .toArray();
        return all.stream().map(row -> {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                String cell = row.get(column);
                line.append(cell).append(" ".repeat(Math.max(0, widths[column] - cell.length()) + 2));
            }
            return line.toString().stripTrailing();
        }).toList();
    }

    static List<String> cells(JsonObject row, List<String> columns) {
        return columns.stream().map(column -> cell(column, row.get(column))).toList();
    }

    static String cell(String column, JsonValue value) {
        String one = value == null ? "" : SafeText.line(plain(value).replaceAll("\\s+", " "));
        return one.isEmpty() ? EMPTY : NEVER_CUT.contains(column) ? one : TextCut.within(one, WIDEST);
    }

    private static boolean isPlain(JsonValue value) {
        return value.getValueType() != ValueType.OBJECT && value.getValueType() != ValueType.ARRAY;
    }

    private static String plain(JsonValue value) {
        return value instanceof JsonString string ? string.getString()
                : value.getValueType() == ValueType.NULL ? "" : value.toString();
    }
}
