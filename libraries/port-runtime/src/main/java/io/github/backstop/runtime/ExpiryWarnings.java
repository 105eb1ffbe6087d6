// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.event.PortMessage;
import io.github.backstop.port.rules.ImpliedOrder;
import io.github.backstop.port.verdict.PortMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Warns when a wait will outlast a message, which the provider then discards without a word. Thread safe; call it
 * outside the port's lock.
 */
final class ExpiryWarnings {
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(5);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);
    /** Outlasts the time until the port looks again. */
    private static final Duration REMEMBERED = BETWEEN_WARNINGS.multipliedBy(2);

    /** @param commits the port's count when it saw the message */
    private record ExpiringMessage(String id, Instant expires, long commits) { }

    private final PortNotices notices;
    private final GuardedState guarded;
    private final Consumer consumer;
    private final AtomicReference<Instant> nextWarning = new AtomicReference<>(Instant.MIN);
    private final AtomicReference<Instant> nextLook = new AtomicReference<>(Instant.MIN);
    private volatile ExpiringMessage latest; // null until one is seen

    ExpiryWarnings(PortNotices notices, GuardedState guarded, Consumer consumer) {
        this.notices = notices;
        this.guarded = guarded;
        this.consumer = consumer;
    }

    /** @param expiration JMSExpiration; 0 for never */
    void beginsToWait(String messageId, long expiration, Instant movesAt) {
        Instant expires = Instant.ofEpochMilli(expiration);
        if (expiration <= 0 || !expires.isBefore(movesAt)) {
            return;
        }
        remember(messageId, expires);
        if (claim(nextWarning, BETWEEN_WARNINGS)) {
            notices.write(PortMessage.RETRIED_MESSAGE_EXPIRES, messageId, messageId, expires, movesAt);
        }
    }

    void hasLeft(String messageId, Duration left) {
        new WaitingMessages(guarded, consumer.outages).movesAt(messageId)
                .ifPresent(movesAt -> beginsToWait(messageId, guarded.now().plus(left).toEpochMilli(), movesAt));
    }

    /** See {@link Activation#checkExpiry(Supplier)}. */
    void lookBehind(Supplier<Map<String, Duration>> lifetimes) {
        Optional<PortOutages.Status> pause = consumer.outages.status();
        if (pause.isEmpty() || !claim(nextLook, BETWEEN_LOOKS)) {
            return;
        }
        for (WaitingMessages.Message first : new WaitingMessages(guarded, consumer.outages).first(1)) {
            Map<String, Duration> left = lifetimes.get();
            left.forEach(this::hasLeft);
            if (ImpliedOrder.yieldsToExpiry(consumer.outages.mode())) {
                return;
            }
            left.entrySet().stream().filter(other -> !other.getKey().equals(first.messageId()))
                    .min(Map.Entry.comparingByValue())
                    .ifPresent(other -> warn(other.getKey(), guarded.now().plus(other.getValue()), first.movesAt()));
        }
    }

    private void warn(String messageId, Instant expires, Instant waitsUntil) {
        if (expires.isBefore(waitsUntil)) {
            remember(messageId, expires);
            nextLook.set(guarded.now().plus(BETWEEN_WARNINGS));
            PortMode mode = consumer.outages.mode();
            notices.write(PortMessage.HELD_MESSAGE_EXPIRES, messageId, messageId, expires, waitsUntil,
                    mode.isOrdered() ? ImpliedOrder.shorterWait(mode.canPassMessages()) : "give them a longer expiry");
        }
    }

    private void remember(String messageId, Instant expires) {
        latest = new ExpiringMessage(messageId, expires, guarded.read(guarded.deliveries::committed));
    }

    /** Returns whether the present wait will outlast a message, or has. This alone needs the port's lock. */
    boolean hasSeenExpiry() {
        ExpiringMessage seen = latest;
        if (seen == null || guarded.now().isAfter(seen.expires().plus(REMEMBERED))) {
            return false;
        }
        return seen.commits() == guarded.deliveries.committed() || guarded.deliveries.record.states().hasId(seen.id());
    }

    private boolean claim(AtomicReference<Instant> next, Duration interval) {
        Instant now = guarded.now();
        Instant due = next.get();
        return !now.isBefore(due) && next.compareAndSet(due, now.plus(interval));
    }
}
