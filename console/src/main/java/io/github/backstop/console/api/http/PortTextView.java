// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import io.github.backstop.port.failure.CauseLine;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.stream.JsonCollectors;
import java.util.List;
import java.util.stream.Stream;

/** For a terminal, puts a port's diagnosis first, and leaves the whole exception chain only in its last failure. */
final class PortTextView {

    private static final List<String> FIRST =
            List.of("name", "condition", "diagnosis", "outlook", "action", "shortCause");

    private PortTextView() { }

    /** Any answer without a port or waiting messages passes unchanged. */
    static JsonObject of(JsonObject answer) {
        JsonObjectBuilder shortened = RecordJson.JSON.createObjectBuilder();
        boolean isPort = answer.keySet().containsAll(FIRST);
        if (isPort) {
            FIRST.forEach(name -> shortened.add(name, answer.get(name)));
        }
        (isPort ? shorten(answer) : answer).forEach(shortened::add);
        for (String name : List.of("ports", "waitingGroups", "waitingMessages")) {
            if (answer.get(name) instanceof JsonArray rows) {
                shortened.add(name, rows.stream().map(row -> row instanceof JsonObject one ? shorten(one) : row)
                        .collect(JsonCollectors.toJsonArray()));
            }
        }
        return shortened.build();
    }

    private static JsonObject shorten(JsonObject fields) {
        String chain = fields.getString("cause", "");
        if (!CauseLine.isChain(chain)) {
            return fields;
        }
        JsonObjectBuilder shortened = RecordJson.JSON.createObjectBuilder(fields);
        Stream.of("cause", "pauseCause", "reason").filter(fields::containsKey)
                .forEach(name -> shortened.add(name, fields.getString(name).replace(chain, CauseLine.of(chain))));
        return shortened.build();
    }
}
