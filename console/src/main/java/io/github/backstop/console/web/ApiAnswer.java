// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.web;

import io.github.backstop.console.text.Audience;
import io.github.backstop.console.text.PlainText;
import io.github.backstop.console.text.Wording;
import io.github.backstop.fleet.text.ShortText;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** What the API says: JSON, or plain text for who asks for it. */
public record ApiAnswer(int status, JsonObject json) {

    public static ApiAnswer message(int status, String message) {
        return new ApiAnswer(status, Json.createObjectBuilder().add("message", ShortText.cut(message)).build());
    }

    public static void refuse(HttpServletRequest request, HttpServletResponse response, int status, Wording why)
            throws IOException {
        message(status, why.to(Audience.of(request))).send(request, response);
    }

    public static boolean wantsText(HttpServletRequest request) {
        String accept = request.getHeader("Accept");
        return accept != null && accept.startsWith("text/plain");
    }

    public void send(HttpServletRequest request, HttpServletResponse response) throws IOException {
        // The filters that answer here may have no login to make a page from.
        if (wantsText(request) || (status >= 400 && Audience.isNavigation(request))) {
            send(response, "text/plain", PlainText.of(json));
        } else {
            send(response);
        }
    }

    public void send(HttpServletResponse response) throws IOException {
        send(response, "application/json", json.toString());
    }

    private void send(HttpServletResponse response, String type, String text) throws IOException {
        response.setStatus(status);
        response.setContentType(type);
        response.setCharacterEncoding("UTF-8");
        response.getWriter().write(text);
    }
}
