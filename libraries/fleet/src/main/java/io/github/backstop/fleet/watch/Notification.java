// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.common.privacy.ViewerLimit;
import io.github.backstop.port.status.Condition;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;

/** The body of a request to the webhook. Its fields are documented in docs/reference/signals.md. */
final class Notification {
    private Notification() {
    }

    static String json(Trouble trouble, String server, String console, Instant now) {
        String link = console.isEmpty() ? "" : console + switch (trouble.key().kind()) {
            case TEST, SERVER_GONE -> "";
            case RECOVERY_WAITING, ORPHANED_BRANCHES -> "check";
            case BACKED_OUT -> "failures";
            default -> trouble.port().isEmpty() ? ""
                    : "port?name=" + URLEncoder.encode(trouble.port(), StandardCharsets.UTF_8);
        };
        return Json.createObjectBuilder().add("text", plain(text(trouble)) + (link.isEmpty() ? "" : " " + link))
                .add("id", UUID.randomUUID().toString())
                .add("event", trouble.key().kind().event())
                .add("status", trouble.present() ? "firing" : "resolved").add("subject", trouble.key().subject())
                .add("reason", Privacy.ofThisServer().text(ViewerLimit.sentence(trouble.reason())))
                .add("messages", trouble.messages()).add("time", now.toString())
                .add("server", server).add("url", link)
                .add("condition", trouble.condition().map(Condition::label).orElse("")).build().toString();
    }

    /** The other kinds name their queue. */
    private static String text(Trouble trouble) {
        return trouble.text() + switch (trouble.key().kind()) {
            case SERVER_GONE, RECOVERY_WAITING, ORPHANED_BRANCHES, PARTIAL_COMMIT ->
                    " This can concern any queue that the server reads.";
            default -> "";
        };
    }

    /** Chat tools read these as links and mentions. */
    private static String plain(String text) {
        return SafeText.line(text).replace('<', '(').replace('>', ')').replace('[', '(').replace(']', ')')
                .replace("@", "(at)");
    }

    /** For a body that waits in the database, where an earlier release may have put an exception's text. */
    static String withoutTexts(String stored) {
        JsonObject body = ChatBodies.parse(stored);
        String reason = body.getString("reason", "");
        String shown = ViewerLimit.sentence(reason);
        return shown.equals(reason) ? stored : Json.createObjectBuilder(body).add("reason", shown).build().toString();
    }
}
