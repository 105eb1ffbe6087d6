// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One line of steps.txt and what came of it.
 *
 * @param exit   the command's exit code; 0 for a plain request
 * @param output the command's standard output; empty for a plain request
 */
record Step(String line, int exit, String output, List<Exchange> exchanges) {

    static Step of(JsonObject json) {
        return new Step(json.getString("line"), json.getInt("exit"), json.getString("output"),
                json.getJsonArray("exchanges").getValuesAs(Step::exchange));
    }

    private static Exchange exchange(JsonValue value) {
        JsonObject json = value.asJsonObject();
        JsonObject recorded = json.getJsonObject("headers");
        Map<String, String> headers = new TreeMap<>();
        recorded.keySet().forEach(name -> headers.put(name, recorded.getString(name)));
        return new Exchange(new Exchange.Request(json.getString("method"), json.getString("target"),
                json.getString("accept"), json.getString("type"), json.getString("body")),
                new Exchange.Answer(json.getInt("status"), headers, json.getString("answer")));
    }

    JsonObject json() {
        JsonArrayBuilder array = Json.createArrayBuilder();
        for (Exchange exchange : exchanges) {
            Exchange.Request request = exchange.request();
            JsonObjectBuilder headers = Json.createObjectBuilder();
            exchange.answer().headers().forEach(headers::add);
            array.add(Json.createObjectBuilder().add("method", request.method()).add("target", request.target())
                    .add("accept", request.accept()).add("type", request.type()).add("body", request.body())
                    .add("status", exchange.answer().status()).add("headers", headers)
                    .add("answer", exchange.answer().body()));
        }
        return Json.createObjectBuilder().add("line", line).add("exit", exit).add("output", output)
                .add("exchanges", array).build();
    }
}
