// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.net.URI;

/**
 * Fits a notification to the chat tools that cannot show its usual body. They are known by their paths, because their
 * hosts vary with the region and with gateways.
 */
final class ChatBodies {
    private static final String GOOGLE_CHAT = "/v1/spaces/";
    private static final String TEAMS_WORKFLOWS = "/triggers/manual/paths/invoke";

    private ChatBodies() {
    }

    static String of(URI receiver, String body) {
        if (receiver.getPath().startsWith(GOOGLE_CHAT)) {
            // It answers 400 to any field that its messages lack.
            return Json.createObjectBuilder().add("text", parse(body).getString("text")).build().toString();
        }
        return isTeams(receiver) ? withCard(parse(body)) : body;
    }

    static boolean isTeams(URI receiver) {
        return receiver.getPath().endsWith(TEAMS_WORKFLOWS);
    }

    /** The usual fields stay, because a user's own flow has the same path and may read them. */
    private static String withCard(JsonObject body) {
        String link = body.getString("url", "");
        String text = link.isEmpty() ? body.getString("text") : body.getString("text").replace(" " + link, "");
        JsonObjectBuilder card = typed("AdaptiveCard")
                .add("$schema", "http://adaptivecards.io/schemas/adaptive-card.json").add("version", "1.2")
                .add("body", Json.createArrayBuilder().add(typed("TextBlock").add("text", text).add("wrap", true)));
        if (!link.isEmpty()) {
            card.add("actions", Json.createArrayBuilder()
                    .add(typed("Action.OpenUrl").add("title", "Open the console").add("url", link)));
        }
        JsonObjectBuilder attachment = Json.createObjectBuilder()
                .add("contentType", "application/vnd.microsoft.card.adaptive").addNull("contentUrl")
                .add("content", card);
        return Json.createObjectBuilder(body).add("type", "message")
                .add("attachments", Json.createArrayBuilder().add(attachment)).build().toString();
    }

    private static JsonObjectBuilder typed(String type) {
        return Json.createObjectBuilder().add("type", type);
    }

    static JsonObject parse(String body) {
        try (JsonReader reader = Json.createReader(new StringReader(body))) {
            return reader.readObject();
        }
    }
}
