// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo;

import io.github.backstop.demo.queues.QueuedText;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the console's history of each message that has failed in the other stories with the queues.
 *
 * @param queueNames all on which such a message can be
 */
record HistoriesExplain(ConsoleCheck console, List<String> queueNames) implements Story {

    private static final String NOWHERE = "no queue";
    private static final Pattern QUEUE = Pattern.compile("(?:moved to|found on) \\S+ queue ([A-Z.]*[A-Z])");

    @Override
    public String title() {
        return "The history of each failed message says where it is now";
    }

    @Override
    public String expectation() {
        return "each history ends with a failure on the message's queue, with its move, or with its commit";
    }

    @Override
    public void play(Stage stage) {
        Map<String, String> places = new TreeMap<>();
        for (String queue : queueNames) {
            for (QueuedText message : stage.queues().browse(queue)) {
                // A dead letter has a new id, and its history has the one under which it failed.
                failedIds("messageId=" + message.messageId()).forEach(id -> places.put(id, queue));
            }
        }
        Set<String> failed = failedIds("kind=FAILURE");
        List<String> wrong = new ArrayList<>();
        for (String id : failed) {
            String told = placeIn(entries("messageId=" + id));
            String found = places.getOrDefault(id, NOWHERE);
            if (!told.equals(found)) {
                wrong.add(id + " is on " + found + ", but its history ends on " + told);
            }
        }
        stage.tell("console", "has the histories of " + failed.size() + " failed messages, of which " + places.size()
                + " are still on a queue");
        stage.compare("some failed messages are on a queue, and some are not", true,
                () -> !places.isEmpty() && places.size() < failed.size());
        stage.compare("histories that end in another place", List.of(), () -> wrong);
    }

    /** @param history the newest entry first */
    private static String placeIn(List<JsonObject> history) {
        for (JsonObject entry : history) {
            String kind = entry.getString("kind");
            String text = entry.getString("text");
            Matcher move = QUEUE.matcher(text);
            if (kind.equals("FAILURE")) {
                return entry.getJsonObject("failure").getString("queue");
            } else if (kind.equals("COMMIT") || (kind.equals("MOVE") && text.contains("was discarded"))) {
                return NOWHERE;
            } else if (!kind.equals("EVENT") && move.find()) {
                return move.group(1);
            }
        }
        return "nothing";
    }

    private Set<String> failedIds(String filter) {
        Set<String> ids = new TreeSet<>();
        entries(filter).stream().filter(entry -> entry.getString("kind").equals("FAILURE"))
                .forEach(entry -> ids.add(entry.getString("messageId")));
        return ids;
    }

    private List<JsonObject> entries(String filter) {
        try {
            return Json.createReader(new StringReader(console.get("api/history?most=1000&" + filter))).readObject()
                    .getJsonArray("entries").getValuesAs(JsonObject.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the demo was interrupted", e);
        }
    }
}
