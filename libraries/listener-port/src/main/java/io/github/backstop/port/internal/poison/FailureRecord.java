// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import io.github.backstop.port.policy.FailedDelivery;
import io.github.backstop.port.policy.FailedMessage;
import io.github.backstop.port.policy.FailedMessages;
import io.github.backstop.port.policy.Fingerprint;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All that is known of the failures of messages: causes, times, counts, and moves that are still to be made. It lives
 * as long as its port, across stops and reconnections. Keys are those of {@link FailedDelivery#key}. Thread safe.
 */
public final class FailureRecord {
    /** A message that was rejected may also be gone for good. If it comes after all, the bean can reject it again. */
    private static final int MAX_PENDING = 1000;

    private record Pending(Verdict.Move move, int afterDelivery) { }

    private final FailedMessages causes = new FailedMessages();
    private final FailureCounts counts = new FailureCounts();
    // guarded by this
    private final Map<String, Pending> pending = new LinkedHashMap<>();
    private final Set<String> gone = new LinkedHashSet<>();

    public FailureCounts counts() {
        return counts;
    }

    public synchronized void failed(FailedDelivery failure) {
        causes.failed(failure);
        gone.remove(failure.key());
    }

    /** Returns the failures of the message, wherever it is now. */
    public Optional<FailedMessage> latest(String messageId, Fingerprint fingerprint) {
        return causes.of(messageId, fingerprint);
    }

    /** Returns the failures that a message has had since it last came onto its queue. */
    public synchronized Optional<FailedMessage> current(String key) {
        return causes.of(key).filter(message -> !gone.contains(key)).map(message -> {
            List<Instant> times = message.times();
            int own = Math.min(times.size(), Math.max(1, message.last().deliveryCount()));
            return new FailedMessage(message.last(), times.subList(times.size() - own, times.size()));
        });
    }

    /** The message is to be moved in place of any delivery after that one. */
    public synchronized void scheduleMove(String key, int afterDelivery, Verdict.Move move) {
        pending.put(key, new Pending(move, afterDelivery));
        if (pending.size() > MAX_PENDING) {
            pending.remove(pending.keySet().iterator().next());
        }
    }

    /** An identical message that has failed less often is not meant. */
    public synchronized Optional<Verdict.Move> pendingMove(String key, int deliveryNumber) {
        return Optional.ofNullable(pending.get(key)).filter(due -> deliveryNumber > due.afterDelivery())
                .map(Pending::move);
    }

    public synchronized boolean hasPendingMoves() {
        return !pending.isEmpty();
    }

    public synchronized void cancelMove(String key) {
        pending.remove(key);
    }

    /** The message has left its queue. Its cause stays for operators, but it starts anew if it is sent again. */
    public synchronized void left(String key) {
        pending.remove(key);
        causes.of(key).ifPresent(message -> {
            counts.forget(MessageKey.of(message.last()));
            gone.add(key);
        });
        if (gone.size() > MAX_PENDING) {
            gone.remove(gone.iterator().next());
        }
    }
}
