// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Uses the console as the user is about to, so that the demo does not print an address that does not work. */
record ConsoleCheck(int port, String user, String password) {
    private static final Pattern MESSAGE_ID = Pattern.compile("ID:(\\p{XDigit}{48})");

    /** Expects the messages that {@link Incident} leaves. */
    void run() throws IOException, InterruptedException {
        get("api/failure-groups");
        Matcher id = MESSAGE_ID.matcher(get("api/ports/LP.BOOKINGS/messages?place=BACKOUT"));
        if (!id.find() || !get("api/ports/LP.BOOKINGS/messages/" + id.group(1) + "?place=BACKOUT")
                .contains(id.group())) {
            throw new IOException("the console does not show the failed messages");
        }
    }

    String get(String path) throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/backstop/" + path))
                .header("Authorization", "Basic " + login).timeout(Duration.ofMinutes(2)).build();
        HttpResponse<String> response = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()
                .send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException("the console answers " + response.statusCode() + " to " + path);
        }
        return response.body();
    }
}
