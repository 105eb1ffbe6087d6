// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.runtime.retry.ExpiringMessages;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.Suspect;
import io.github.backstop.runtime.retry.Trial;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** From the failure that closed a port's consumer until the port resumes or stops. Guarded by the port's lock. */
final class Pause {

    private static final int MAX_FAILED = 10_000;

    final Instant since;
    final FailedDelivery first;
    /** The messages that have failed in it, or just before it. */
    final Map<MessageKey, Suspect> failed = new LinkedHashMap<>();
    /** The message that began it, or at which an ordered port now waits. */
    Suspect suspect;
    FailedDelivery last;
    String problem = ""; // why the last attempt could not connect
    boolean atMessage; // whether it keeps the order, and so is no evidence of an outage
    int attempt; // 0 while the outage is only suspected
    Instant nextAttempt; // null while an attempt runs
    long progressMillis; // when that attempt last did something
    long slowestMillis; // of the deliveries that have ended in it, or just before it

    final ExpiringMessages expiring = new ExpiringMessages();
    /** The queues that have an {@link ExpiryWatch}. */
    final Set<String> watched = new HashSet<>();
    final AtomicBoolean hasWarnedOfWatch = new AtomicBoolean();
    /** What the present attempt lets pass; empty unless it is only for that. */
    List<ExpiringMessages.Waiting> passing = List.of();
    long nextPassMillis = Long.MIN_VALUE;
    long retryMillis; // when the next attempt is due that is not only for that

    Pause(Instant since, FailedDelivery first, Suspect suspect, long slowestMillis) {
        this.since = since;
        this.first = first;
        this.suspect = suspect;
        this.slowestMillis = slowestMillis;
        last = first;
    }

    void expectRetry(GuardedState guarded, Duration wait) {
        passing = List.of();
        nextAttempt = guarded.now().plus(wait);
        retryMillis = guarded.millis() + wait.toMillis();
    }

    /** Names the message that the trials have met at the head of the queue, unless one has met the present suspect. */
    void followHead(List<Trial> trials) {
        List<Suspect> heads = trials.stream().filter(trial -> trial.result() == Trial.Result.STILL_FAILING)
                .map(Trial::suspect).toList();
        if (!heads.isEmpty() && heads.stream().noneMatch(head -> head.message().equals(suspect.message()))) {
            suspect = heads.get(0);
        }
    }

    /** The last failure's cause follows this text, and may be that of a later message that an attempt has tried. */
    String describeWait() {
        String id = suspect.message().id();
        String waiting = "waiting at message " + id + ", which has failed";
        return last.messageId().equals(id) ? waiting : waiting + "; message " + last.messageId() + " failed last";
    }

    void add(Suspect message) {
        if (failed.size() < MAX_FAILED) {
            failed.put(message.message(), message);
        }
    }
}
