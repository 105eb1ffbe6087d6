// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/** Speaks with the console as one user; with a password, a change is made in a session, with its token. */
final class ConsoleClient {

    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final String BEARER = "Bearer ";
    /** While the console reads its queues. That is enough for millions of messages. */
    private static final int MOST_ATTEMPTS = 200;

    private final URI url;
    private final String authorization;
    private final Duration timeout;
    /** Payara closes an HTTP/2 connection after 30 silent seconds, even while it works on a request. */
    private final HttpClient http = HttpClient.newBuilder().connectTimeout(CONNECT).cookieHandler(new CookieManager())
            .followRedirects(HttpClient.Redirect.NEVER).version(HttpClient.Version.HTTP_1_1).build();

    private ConsoleClient(URI url, Duration timeout, String authorization) {
        this.timeout = timeout;
        this.url = url;
        this.authorization = authorization;
    }

    static ConsoleClient withPassword(URI url, Duration timeout, String user, String password) {
        return new ConsoleClient(url, timeout, "Basic " + Base64.getEncoder().encodeToString((user + ":" + password)
                .getBytes(StandardCharsets.UTF_8)));
    }

    static ConsoleClient withToken(URI url, Duration timeout, String accessToken) {
        return new ConsoleClient(url, timeout, BEARER + accessToken);
    }

    ConsoleClient withTimeout(Duration other) {
        return new ConsoleClient(url, other, authorization);
    }

    ConsoleAnswer get(String path, boolean json) throws IOException, InterruptedException {
        return send(request(path, json).GET());
    }

    /**
     * The answer may be that of the session, if there is none.
     *
     * @param body empty for most
     */
    ConsoleAnswer post(String path, boolean json, String type, byte[] body) throws IOException, InterruptedException {
        HttpRequest.Builder change = request(path, json).header("Content-Type", type)
                .POST(BodyPublishers.ofByteArray(body));
        if (authorization.startsWith(BEARER)) {
            return send(change);
        }
        ConsoleAnswer session = get("api/session", true);
        return session.status() != 200 ? session.withMessageOnly()
                : send(change.header("X-Backstop-Token", session.json().getString("token")));
    }

    /** Repeats a request that has done nothing yet. It needs no pause, because the console waits before it refuses. */
    private ConsoleAnswer send(HttpRequest.Builder request) throws IOException, InterruptedException {
        for (int attempt = 1; true; attempt++) {
            ConsoleAnswer answer = new ConsoleAnswer(http.send(request.build(), BodyHandlers.ofInputStream()), timeout);
            if (answer.status() != 409 || !answer.isRunning() || attempt == MOST_ATTEMPTS) {
                return answer;
            }
            answer.text();
        }
    }

    private HttpRequest.Builder request(String path, boolean json) {
        return HttpRequest.newBuilder(url.resolve(path)).timeout(timeout).header("Authorization", authorization)
                .header("X-Backstop-Audience", "command") // for its layout, and for refusals that name options
                .header("Accept", json ? "application/json" : "text/plain");
    }
}
