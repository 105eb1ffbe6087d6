// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.journal.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Notifications that the webhook has not accepted yet. They are sent in order, by whichever server claims the first.
 * Those made without the database wait in memory. Thread safe, but only one thread sends.
 */
final class Outbox {
    /** As long as a request can take, so that it is also the claim's lease. */
    private static final Duration FIRST_RETRY = Duration.ofSeconds(15);
    private static final int MOST_DOUBLINGS = 4;
    private static final Duration KEPT = Duration.ofDays(1);
    private static final int MOST_IN_MEMORY = 1000;

    private record Waiting(long id, String body, int attempts, boolean expired) {
    }

    private final SharedDatabase database;
    private final Webhook webhook;
    private final BlockingQueue<String> unrecorded = new ArrayBlockingQueue<>(MOST_IN_MEMORY);
    private Instant unrecordedDue = Instant.MIN;

    Outbox(SharedDatabase database, Webhook webhook) {
        this.database = database;
        this.webhook = webhook;
    }

    void add(Connection connection, String body) throws SQLException {
        Sql.update(connection, "insert into backstop_notification (body) values (?)", body);
    }

    void addUnrecorded(String body) {
        if (!unrecorded.offer(body)) {
            WatchMessage.DROPPED.log("too many wait while the database is down", body);
        }
    }

    void send(Instant now) {
        while (!unrecorded.isEmpty()) {
            if (now.isBefore(unrecordedDue)) {
                return;
            }
            Webhook.Answer answer = webhook.post(unrecorded.element(), now);
            if (answer.isFinal()) {
                unrecorded.remove();
            } else {
                unrecordedDue = now.plus(answer.retryAfter().orElse(FIRST_RETRY));
                return;
            }
        }
        Optional<Waiting> next = database.transaction(Outbox::claim);
        while (next.isPresent() && isDone(next.get(), now)) {
            long id = next.get().id();
            database.transaction(connection ->
                    Sql.update(connection, "delete from backstop_notification where id = ?", id));
            next = database.transaction(Outbox::claim);
        }
    }

    private boolean isDone(Waiting waiting, Instant now) {
        if (waiting.expired()) {
            WatchMessage.DROPPED.log("it has waited for a day", waiting.body());
            return true;
        }
        Webhook.Answer answer = webhook.post(Notification.withoutTexts(waiting.body()), now);
        if (!answer.isFinal()) {
            answer.retryAfter().ifPresent(wait -> retryAfter(waiting, wait));
        }
        return answer.isFinal();
    }

    /** Shifts the time of the attempt, from which all servers work out the next. */
    private void retryAfter(Waiting waiting, Duration wait) {
        int attempts = waiting.attempts() + 1;
        database.transaction(connection -> Sql.update(connection, "update backstop_notification set tried_at = "
                + Sql.ago(pause(attempts).minus(wait)) + " where id = ? and attempts = ?", waiting.id(), attempts));
    }

    private static Duration pause(int attempts) {
        return FIRST_RETRY.multipliedBy(1L << Math.min(MOST_DOUBLINGS, Math.max(0, attempts - 1)));
    }

    private static Optional<Waiting> claim(Connection connection) throws SQLException {
        Optional<Waiting> first = Sql.query(connection, "select id, body, attempts, made_at < " + Sql.ago(KEPT)
                + " as expired from backstop_notification order by id limit 1", row -> new Waiting(row.getLong("id"),
                        row.getString("body"), row.getInt("attempts"), row.getBoolean("expired"))).stream().findFirst();
        if (first.isEmpty()) {
            return first;
        }
        int attempts = first.get().attempts();
        int claimed = Sql.update(connection, "update backstop_notification set attempts = attempts + 1, tried_at = "
                + "current_timestamp where id = ? and attempts = ? and (tried_at is null or tried_at < "
                + Sql.ago(pause(attempts)) + ")", first.get().id(), attempts);
        return first.filter(any -> claimed == 1);
    }
}
