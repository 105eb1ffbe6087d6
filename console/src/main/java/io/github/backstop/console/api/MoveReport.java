// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.RecordJson;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.journal.ReportedMove;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Pattern;

/** Reads what {@code backstop dlq} reports. */
final class MoveReport {
    private static final int MAX_BYTES = 1_000_000;
    private static final Pattern MESSAGE_ID = Pattern.compile("ID:[0-9a-f]{48}");

    private MoveReport() { }

    static List<ReportedMove> read(InputStream body) throws IOException {
        String text = RequestText.decode(RequestText.bytes(body, MAX_BYTES, "report fewer moves at once"),
                StandardCharsets.UTF_8, "");
        try (JsonReader reader = RecordJson.JSON.createReader(new StringReader(text))) {
            return reader.readArray().stream().map(MoveReport::move).toList();
        } catch (JsonException | DateTimeParseException malformed) {
            throw new IllegalArgumentException("the report is not a JSON array of moves: " + malformed.getMessage(),
                    malformed);
        }
    }

    private static ReportedMove move(JsonValue value) {
        String id = field(value, "messageId");
        Instant began = Instant.parse(field(value, "began"));
        if (!MESSAGE_ID.matcher(id).matches() || began.isBefore(Instant.EPOCH)) {
            throw new JsonException("a move needs a whole message id in lower case, and a time after 1970");
        }
        // The server has not seen the move, so the entry names its source.
        return new ReportedMove(new MessageKey(id, field(value, "fingerprint")).ofCopy(field(value, "correlId")), began,
                field(value, "text") + ", as backstop dlq reports", field(value, "target"));
    }

    private static String field(JsonValue move, String name) {
        if (move instanceof JsonObject fields && fields.get(name) instanceof JsonString text) {
            return text.getString();
        }
        throw new JsonException("a move has no " + name);
    }
}
