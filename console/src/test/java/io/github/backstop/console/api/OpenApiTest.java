// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakeDeadLetters;
import io.github.backstop.console.testing.FakeMembers;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.JournalEntries;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.journal.OperatorAction;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The document that the console serves names every path and every field of the API, and no other. */
class OpenApiTest {

    private static final String REFERENCE = "$ref";

    @RegisterExtension
    static final ApiRuntime API = new ApiRuntime();

    private JsonObject document;

    @BeforeEach
    void readTheDocument() throws Exception {
        FakePort.full("orders").in(API.server);
        FakeMembers.register(API.server, "orders");
        new FakeDeadLetters().in(API.server, "orders");
        API.journal.audit(new OperatorAction("alice", "orders", "j1", "deleted", List.of("ID:1")));
        API.journal.flush();
        document = json(ask(Route.named("getOpenApi")));
    }

    @Test
    void namesEveryPathAndNoOther() {
        Set<String> described = new TreeSet<>();
        document.getJsonObject("paths").forEach((path, methods) ->
                methods.asJsonObject().keySet().forEach(method -> described.add(method.toUpperCase() + " " + path)));
        Set<String> served = new TreeSet<>();
        for (Route route : Route.all().toList()) {
            served.add(route.method() + " " + route.template());
        }

        assertThat(described).isEqualTo(served);
    }

    @ParameterizedTest
    @MethodSource("jsonRoutes")
    void describesEachAnswerFieldByField(Route route) throws Exception {
        JsonObject schema = resolve(operation(route).getJsonObject("responses").getJsonObject("200"))
                .getJsonObject("content").getJsonObject("application/json").getJsonObject("schema");
        Http http = ask(route);

        assertThat(http.status).as(http.body.toString()).isEqualTo(200);
        check(route.name(), schema, json(http));
    }

    @ParameterizedTest
    @MethodSource("io.github.backstop.console.api.Route#all")
    void describesTheParametersOfItsPath(Route route) {
        Set<String> described = new HashSet<>();
        JsonArray parameters = operation(route).getJsonArray("parameters");
        if (parameters != null) {
            parameters.getValuesAs(JsonObject.class).stream().map(this::resolve)
                    .filter(parameter -> parameter.getString("in").equals("path"))
                    .forEach(parameter -> described.add("{" + parameter.getString("name") + "}"));
        }

        for (String name : new String[] {"{port}", "{messageId}"}) {
            assertThat(described.contains(name)).as(name).isEqualTo(route.template().contains(name));
        }
    }

    @Test
    void eachOperationHasItsOwnId() {
        assertThat(Route.all().map(route -> operation(route).getString("operationId"))).doesNotHaveDuplicates();
    }

    @Test
    void defaultsHaveTheTypeOfTheirParameter() {
        assertThat(operation(Route.named("listFailedMessages")).toString()).contains("\"default\":50");
        assertThat(operation(Route.named("startResend")).toString()).contains("\"default\":false")
                .doesNotContain("\"default\":\"", "\"default\":0");
    }

    private void check(String where, JsonObject given, JsonValue value) {
        JsonObject schema = resolve(given);
        if (value == JsonValue.NULL) {
            assertThat(given.getBoolean("nullable", false)).as(where + " may be null").isTrue();
        } else if (value instanceof JsonArray array) {
            assertThat(schema.getString("type")).as(where).isEqualTo("array");
            // A search has hits or a history. The route of the history compares those entries.
            assertThat(array.isEmpty()).as(where + " has nothing to compare")
                    .isEqualTo(where.equals("searchQueues.history"));
            array.forEach(element -> check(where + "[]", schema.getJsonObject("items"), element));
        } else if (value instanceof JsonObject object) {
            JsonObject properties = properties(schema);
            if (properties.isEmpty()) {
                assertThat(schema.containsKey("additionalProperties")).as(where).isTrue();
                return;
            }
            assertThat(object.keySet()).as(where).isEqualTo(properties.keySet());
            object.forEach((name, field) -> check(where + "." + name, properties.getJsonObject(name), field));
        } else {
            JsonObject typed = schema.containsKey("allOf") ? resolve(schema.getJsonArray("allOf").getJsonObject(0))
                    : schema;
            assertThat(typed.getString("type")).as(where).isEqualTo(switch (value.getValueType()) {
                case NUMBER -> "integer";
                case TRUE, FALSE -> "boolean";
                default -> "string";
            });
            assertThat(schema.getString("description", "")).as(where + " is described").isNotBlank();
            if (schema.containsKey("enum") && value instanceof JsonString text) {
                assertThat(schema.getJsonArray("enum")).as(where).contains(text);
            }
        }
    }

    private JsonObject properties(JsonObject schema) {
        if (!schema.containsKey("allOf")) {
            return schema.containsKey("properties") ? schema.getJsonObject("properties") : JsonValue.EMPTY_JSON_OBJECT;
        }
        var all = Json.createObjectBuilder();
        schema.getJsonArray("allOf").getValuesAs(JsonObject.class)
                .forEach(part -> properties(resolve(part)).forEach(all::add));
        return all.build();
    }

    private JsonObject resolve(JsonObject given) {
        return given.containsKey(REFERENCE) ? Json.createPointer(given.getString(REFERENCE).substring(1))
                .getValue(document).asJsonObject() : given;
    }

    private JsonObject operation(Route route) {
        return document.getJsonObject("paths").getJsonObject(route.template())
                .getJsonObject(route.method().toLowerCase());
    }

    static Stream<Route> jsonRoutes() {
        return Route.except("getOpenApi", "downloadBody", "downloadOriginal", "downloadDeleted",
                "exportFailedMessages");
    }

    private Http ask(Route route) {
        if (route.name().equals("eraseHistory")) {
            new JournalEntries(API.journalServer, Clock.systemUTC()).failed(new MessageKey("ID:4711", ""), 1, "x");
        }
        return API.send(route.request());
    }

    private static JsonObject json(Http http) {
        return Json.createReader(new StringReader(http.body.toString())).readObject();
    }
}
