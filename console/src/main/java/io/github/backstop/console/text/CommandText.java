// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.text;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the command prints: ports and their waiting messages fitted to a terminal, and all else as plain text. */
public final class CommandText {

    /** A longer cell shifts the rest of its own row, instead of widening every row. */
    private static final int WIDEST_COLUMN = 36;
    private static final Pattern FRACTION = Pattern.compile("(?<=T\\d\\d:\\d\\d:\\d\\d)\\.\\d+(?=Z)");
    private static final String SETTINGS = "settingsInForce";
    private static final String WAITING = "waitingMessages";

    private CommandText() {
    }

    public static String of(JsonObject answer) {
        if (answer.size() == 1 && answer.get("ports") instanceof JsonArray ports && !ports.isEmpty()
                && ports.get(0) instanceof JsonObject first && first.containsKey("inputDepth")) {
            return ports(ports.getValuesAs(JsonObject.class));
        } else if (answer.get(SETTINGS) instanceof JsonArray settings) {
            return waiting(without(without(answer, "settings"), SETTINGS)) + "\n" + lines(PlainText.table(
                    List.of("SETTING", "VALUE", "SOURCE"), settings.getValuesAs(JsonObject.class).stream()
                            .map(setting -> PlainText.cells(setting, List.of("name", "value", "source"))).toList(),
                    WIDEST_COLUMN));
        }
        return answer.containsKey(WAITING) ? waiting(answer) : PlainText.of(answer);
    }

    private static String ports(List<JsonObject> ports) {
        // Names that are made of a module and a bean are all long, so no row would fit the headings.
        long longNames = ports.stream().filter(port -> cell(port, "name").length() > WIDEST_COLUMN).count();
        List<String> rows = PlainText.table(
                List.of("PORT", "STATE", "SINCE", "QUEUE", "WAITING", "BACKOUT", "DELIVERED", "CONDITION"),
                ports.stream().map(port -> cells(port, "name", "state", "stateSince", "destination", "inputDepth",
                        "backoutDepth", "delivered", "condition")).toList(),
                longNames > ports.size() / 2 ? Integer.MAX_VALUE : WIDEST_COLUMN);
        List<String> lines = new ArrayList<>(rows.subList(0, 1));
        for (int i = 0; i < ports.size(); i++) {
            lines.add(rows.get(i + 1));
            lines.addAll(details(ports.get(i)));
        }
        return lines(lines);
    }

    private static List<String> details(JsonObject port) {
        List<String> lines = new ArrayList<>();
        String condition = cell(port, "condition");
        if (!cell(port, "state").equalsIgnoreCase(condition)) {
            addDetail(lines, "condition", condition); // its column has to stay the last
        }
        addDetail(lines, "diagnosis", cell(port, "diagnosis"));
        addDetail(lines, "action", cell(port, "action"));
        addDetail(lines, "stopped by", cell(port, "stoppedBy"));
        String pausedSince = toSeconds(cell(port, "pausedSince"));
        if (pausedSince.equals(PlainText.EMPTY)) { // a pause has lines of its own
            addDetail(lines, "reason", cell(port, "reason"));
        }
        addDetail(lines, condition.equals("Retrying") ? "waiting at a failed message since"
                : "paused by an outage since", pausedSince);
        String cause = cell(port, "shortCause");
        if (lines.stream().noneMatch(line -> line.contains(cause)) && !cause.equals(cell(port, "problem"))) {
            addDetail(lines, "cause", cause);
        }
        addDetail(lines, "next attempt", toSeconds(cell(port, "nextAttempt")));
        if (port.getBoolean("standby", false)) {
            addDetail(lines, "standby", "another consumer has the queue to itself");
        }
        addDetail(lines, "waiting for a retry", cell(port, "waitingCount"));
        addDetail(lines, "keep failing", cell(port, "failingCount"));
        addDetail(lines, "earliest move", toSeconds(cell(port, "firstMove")));
        addDetail(lines, "problem", cell(port, "problem"));
        addDetail(lines, "failed deliveries", cell(port, "rolledBack"));
        addDetail(lines, "last failed message", cell(port, "lastFailedMessageId"));
        return lines;
    }

    private static void addDetail(List<String> lines, String label, String value) {
        if (!value.equals(PlainText.EMPTY) && !value.equals("0")) {
            lines.add("  " + label + ": " + value);
        }
    }

    private static String waiting(Map<String, JsonValue> answer) {
        if (!(answer.get(WAITING) instanceof JsonArray messages) || messages.isEmpty()) {
            return toSeconds(PlainText.of(answer));
        }
        boolean clocksStopped = cell(answer, "clocksRun").equals("false") || cell(answer, "condition").equals("Paused");
        return toSeconds(PlainText.of(without(answer, WAITING))) + "\n" + lines(PlainText.table(
                List.of("WAITING MESSAGE", "FAILURES", "NEXT RETRY", "EARLIEST MOVE", "CAUSE"),
                messages.getValuesAs(JsonObject.class).stream()
                        .map(message -> cells(clocksStopped ? without(message, "movesAt") : message,
                                "messageId", "failures", "nextRetry", "movesAt", "cause")).toList(),
                Integer.MAX_VALUE));
    }

    private static Map<String, JsonValue> without(Map<String, JsonValue> fields, String name) {
        Map<String, JsonValue> rest = new LinkedHashMap<>(fields);
        rest.remove(name);
        return rest;
    }

    private static String cell(Map<String, JsonValue> row, String column) {
        return PlainText.cell(column, row.get(column));
    }

    private static List<String> cells(Map<String, JsonValue> row, String... columns) {
        return Stream.of(columns).map(column -> toSeconds(cell(row, column))).toList();
    }

    private static String toSeconds(String text) {
        return FRACTION.matcher(text).replaceAll("");
    }

    private static String lines(List<String> lines) {
        return String.join("\n", lines) + "\n";
    }
}
