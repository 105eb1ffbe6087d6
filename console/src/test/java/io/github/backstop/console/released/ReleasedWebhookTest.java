// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A receiver that was written for the latest release gets the same fields, and the same values to route by. */
@Tag("external")
class ReleasedWebhookTest {
    private static final Path FILES = Path.of("src/test/resources/io/github/backstop/console/released");

    private static List<JsonObject> sent;

    @BeforeAll
    static void raiseAndEndEachTrouble(@TempDir Path directory) throws Exception {
        sent = WebhookRecorder.notifications(directory);
    }

    @Test
    void eachTroubleBeginsAndEndsAsInTheRelease() throws Exception {
        assertThat(Files.readAllLines(FILES.resolve("webhook.jsonl"))).isNotEmpty().allSatisfy(line -> {
            JsonObject recorded = Json.createReader(new StringReader(line)).readObject();
            assertThat(sent).filteredOn(body -> fixedValues(body).equals(fixedValues(recorded))).singleElement()
                    .satisfies(body -> assertThat(Shape.lost(line, body.toString())).isEmpty());
        });
        assertThat(sent).extracting(body -> body.getString("id")).doesNotHaveDuplicates();
        assertThat(sent).extracting(body -> body.getString("time"))
                .allSatisfy(time -> assertThat(Instant.parse(time)).hasToString(time));
    }

    /** A subject can name the server, whose default name has that of the machine. */
    private static List<String> fixedValues(JsonObject body) {
        return Stream.of("event", "status", "subject", "messages", "url")
                .map(field -> String.valueOf(body.get(field)).replace(body.getString("server"), "SERVER")).toList();
    }
}
