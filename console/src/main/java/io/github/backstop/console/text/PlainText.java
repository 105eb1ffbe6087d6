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
import java.util.Set;

/** An answer of the API for people: a list of objects is a table, anything else a line for each value. */
public final class PlainText {

    private static final int WIDEST = 100;
    /** An id is of no use in part, and a cause comes at the end of its text. */
    private static final Set<String> NEVER_CUT = Set.of("id", "messageId", "text", "cause", "message", "reason",
            "pauseCause", "problem", "diagnosis", "action",
                    "shortCause");

    private final StringBuilder text = new StringBuilder();

    private PlainText() {
    }

    public static String of(JsonObject json) {
        PlainText plain = new PlainText();
        if (json.size() == 1 && json.containsKey("message") && isPlain(json.get("message"))) {
            return SafeText.lines(json.getString("message")) + "\n";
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
        List<List<String>> cells = new ArrayList<>();
        List<String> names = new ArrayList<>(rows.getJsonObject(0).keySet());
        names.removeIf(name -> !isPlain(rows.getJsonObject(0).get(name)));
        cells.add(names);
        for (JsonObject row : rows.getValuesAs(JsonObject.class)) {
            cells.add(names.stream().map(name -> cell(name, row.get(name))).toList());
        }
        int[] widths = new int[names.size()];
        for (List<String> row : cells) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        for (List<String> row : cells) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                line.append(row.get(column)).append(" ".repeat(widths[column] - row.get(column).length() + 2));
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
    }

    private static String cell(String column, JsonValue value) {
        String one = value == null ? "" : SafeText.line(plain(value).replaceAll("\\s+", " "));
        return one.isEmpty() ? "-" : NEVER_CUT.contains(column) ? one : TextCut.within(one, WIDEST);
    }

    private static boolean isPlain(JsonValue value) {
        return value.getValueType() != ValueType.OBJECT && value.getValueType() != ValueType.ARRAY;
    }

    private static String plain(JsonValue value) {
        return value instanceof JsonString string ? string.getString()
                : value.getValueType() == ValueType.NULL ? "" : value.toString();
    }
}
