// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.formats.internal.TextCut;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Posts to the administrator's URL. Only one thread calls it. */
final class Webhook {
    /** To connect, again for the status, and again for the text. */
    private static final int TIMEOUT_MILLIS = 5000;
    /** The receiver has refused this very body, so another attempt would only hold up the next. */
    private static final Set<Integer> FINAL = Set.of(400, 413, 422);
    /** A wrong header must not silence the alerts for a day. */
    private static final long LONGEST_WAIT_SECONDS = 900;
    private static final int TOO_MANY_REQUESTS = 429;
    /** Google Chat takes one post a second for each space. */
    private static final Duration PACE = Duration.ofMillis(1100);
    private static final int MOST_READ = 4096;
    private static final int MOST_QUOTED = 300;
    private static final int SHORTEST_SECRET = 8;

    /**
     * What came of a request.
     *
     * @param status 0 if there was no answer
     * @param text   for people, and without the URL
     */
    record Answer(int status, String text, Optional<Duration> retryAfter) {
        boolean isAccepted() {
            return status / 100 == 2;
        }

        /** Returns false if the body should be posted again later. */
        boolean isFinal() {
            return isAccepted() || FINAL.contains(status);
        }
    }

    private final URI url;
    private final Consumer<Duration> sleep;
    private boolean failing;

    Webhook(URI url) {
        this(url, Webhook::sleep);
    }

    Webhook(URI url, Consumer<Duration> sleep) {
        this.url = url;
        this.sleep = sleep;
    }

    /** Posts an alert, and logs what goes wrong. */
    Answer post(String body, Instant now) {
        Answer answer = ask(body, now);
        if (!failing && answer.status() == TOO_MANY_REQUESTS && answer.retryAfter().orElse(PACE).compareTo(PACE) <= 0) {
            // The outbox's own retries are too far apart for a burst. Its claim keeps other servers waiting meanwhile.
            sleep.accept(PACE);
            answer = ask(body, now);
        }
        if (FINAL.contains(answer.status())) {
            WatchMessage.DROPPED.log(answer.text(), body);
        } else if (!answer.isAccepted() && !failing) {
            WatchMessage.NOT_ACCEPTED.log(url.getHost(), answer.text());
        }
        failing = !answer.isFinal();
        return answer;
    }

    Answer ask(String body, Instant now) {
        try {
            return send(ChatBodies.of(url, body), now);
        } catch (IOException e) {
            return new Answer(0, quotable(e.toString()), Optional.empty());
        }
    }

    /** An HttpClient cannot be closed on Java 17, and its thread would outlive the console. */
    private Answer send(String body, Instant now) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        HttpURLConnection connection = (HttpURLConnection) url.toURL().openConnection();
        try {
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setInstanceFollowRedirects(false);
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(bytes.length);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(bytes);
            }
            int status = connection.getResponseCode();
            String text = quotable(content(connection, status));
            return new Answer(status, "the answer was " + status + (text.isEmpty() ? "" : " (" + text + ")"),
                    Optional.ofNullable(connection.getHeaderField("Retry-After"))
                            .flatMap(header -> retryAfter(header.strip(), now)));
        } finally {
            connection.disconnect();
        }
    }

    /** Reads once, so that a slow answer cannot outlast the outbox's lease. */
    private static String content(HttpURLConnection connection, int status) {
        try (InputStream in = status < HttpURLConnection.HTTP_BAD_REQUEST ? connection.getInputStream()
                : connection.getErrorStream()) {
            byte[] start = new byte[MOST_READ];
            return in == null ? "" : new String(start, 0, Math.max(0, in.read(start)), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // the status decides
        }
    }

    /** A chat tool's URL is a secret, and error pages repeat parts of it. */
    private String quotable(String text) {
        String result = text.replace(url.toString(), "its URL");
        String parts = String.join("/", url.getRawPath(), url.getRawQuery(), url.getPath(), url.getQuery());
        for (String part : parts.split("[/&=]", -1)) {
            result = part.length() < SHORTEST_SECRET ? result : result.replace(part, "***");
        }
        result = result.replaceAll("\\s+", " ").strip();
        return SafeText.line(TextCut.after(result, MOST_QUOTED));
    }

    private static Optional<Duration> retryAfter(String header, Instant now) {
        try {
            long seconds = header.matches("\\d{1,18}") ? Long.parseLong(header)
                    : DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from).getEpochSecond()
                            - now.getEpochSecond();
            return Optional.of(Duration.ofSeconds(Math.max(0, Math.min(seconds, LONGEST_WAIT_SECONDS))));
        } catch (DateTimeParseException malformed) {
            return Optional.empty();
        }
    }

    private static void sleep(Duration wait) {
        try {
            Thread.sleep(wait.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
