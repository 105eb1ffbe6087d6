// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.port.message.QueuedMessages.Expiration;
import io.github.backstop.port.rules.ImpliedOrder;
import io.github.backstop.port.verdict.Verdict;
import io.github.backstop.runtime.retry.FailureRecord;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.ShortLifetimes;
import io.github.backstop.runtime.retry.SlowRetry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;

/**
 * Ends the wait of a port that cannot choose its messages before others expire behind the failing one. That message is
 * retried at once and then moved, as BOTHRESH would have done: a moved message can be resent, and an expired one is
 * lost. It lasts as long as its pause, and is guarded by the port's lock.
 */
final class EarlyMove {

    /** The usual BOTHRESH. */
    private static final int LEAST_DELIVERIES = 3;
    /** A browser reads whole messages, and ActiveMQ's shows no more than 400. */
    private static final int MOST_BROWSED = 200;
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(250);
    /** Keeps slow looks to a tenth of the time, unless a message could expire unseen between two. */
    private static final int RESTS_PER_LOOK = 9;

    /** @param isComplete whether these are all the messages that wait */
    private record Look(List<Expiration> messages, boolean isComplete) { }

    private final GuardedState guarded;
    private final PortOutages outages;
    private final FailureRecord record;
    private final Pause pause;
    private final PortScheduler scheduler;
    private final PortWork work;
    private MessageKey retried; // null unless the first message has been retried for that

    EarlyMove(GuardedState guarded, PortOutages outages, Pause pause, PortScheduler scheduler, PortWork work) {
        this.guarded = guarded;
        this.outages = outages;
        this.pause = pause;
        this.scheduler = scheduler;
        this.work = work;
        record = outages.record();
    }

    void begin() {
        schedule(Duration.ZERO);
    }

    private void schedule(Duration delay) {
        try {
            scheduler.schedule(delay, this::tick);
        } catch (RejectedExecutionException e) {
            // the server is shutting down
        }
    }

    private void tick() {
        if (guarded.read(this::mayMove)) {
            try {
                work.execute(this::review);
            } catch (RuntimeException noThread) {
                schedule(BETWEEN_LOOKS);
            }
        } else if (guarded.read(this::isNeeded)) {
            schedule(BETWEEN_LOOKS);
        }
    }

    private boolean isNeeded() {
        return outages.pause().equals(Optional.of(pause));
    }

    /** In an outage the others would fail too, and moves would only empty the queue. */
    private boolean mayMove() {
        MessageKey first = pause.suspect.message();
        return isNeeded() && ImpliedOrder.movesForExpiry(record.mode()) && outages.isBetweenAttempts()
                && outages.recent.mayMoveUntested() && record.pendingMove(first.text(), Integer.MAX_VALUE).isEmpty()
                && record.states().of(first).retry().filter(retry -> !retry.last().known()).isPresent();
    }

    private void review() {
        long began = record.millis();
        try {
            Look look = look();
            guarded.change(() -> {
                if (mayMove()) {
                    decide(look);
                }
            });
        } finally {
            long rest = Math.min(RESTS_PER_LOOK * (record.millis() - began), SlowRetry.TO_PASS_MILLIS);
            schedule(Duration.ofMillis(Math.max(BETWEEN_LOOKS.toMillis(), rest)));
        }
    }

    private Look look() {
        try {
            List<Expiration> head = guarded.messages.expirations(MOST_BROWSED);
            return new Look(head, head.size() < MOST_BROWSED);
        } catch (MessageRefusedException notBrowsable) { // as on a topic
            return new Look(List.of(), false);
        }
    }

    /** The wait may last as long as the most endangered message then has left, so a short fault moves nothing. */
    private void decide(Look look) {
        long waited = Duration.between(pause.since, guarded.now()).toMillis();
        long retry = pause.retry(record).blocksMillis();
        long left = leastLeft(look, waited);
        MessageKey first = pause.suspect.message();
        boolean hasHadItsTries = first.equals(retried)
                && record.states().of(first).retry().orElseThrow().tries() >= LEAST_DELIVERIES;
        if (left > waited + retry + SlowRetry.TO_PASS_MILLIS) {
            retried = null;
            return;
        } else if (!hasHadItsTries && left > retry + SlowRetry.TO_PASS_MILLIS / 2) {
            retried = first;
        } else {
            record.moveNext(first, Verdict.Move.because("other messages would expire behind it"));
            outages.recent.overdue();
        }
        outages.attempt(List.of());
    }

    /**
     * Returns the least time that a message has left which would not survive the wait. Those that the port cannot see
     * are taken to be like the shortest-lived that it has lately received, and to have used half of their time.
     */
    private long leastLeft(Look look, long waited) {
        long now = guarded.millis();
        long rest = pause.endMillis(guarded) - now;
        Stream<Long> seen = look.messages().stream()
                .filter(one -> one.epochMillis() > now && !one.messageId().equals(pause.suspect.message().id()))
                .map(one -> one.epochMillis() - now).filter(left -> left < rest);
        Optional<Long> unseen = record.lifetimes()
                .shortestSince(now - waited - ShortLifetimes.QUIET_TIMES * record.mode().retryFor().toMillis())
                .filter(lifetime -> !look.isComplete() && lifetime < waited + rest).map(lifetime -> lifetime / 2);
        return Stream.concat(seen, unseen.stream()).min(Long::compare).orElse(Long.MAX_VALUE);
    }
}
