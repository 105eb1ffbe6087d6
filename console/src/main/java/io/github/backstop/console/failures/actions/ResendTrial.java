// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.console.failures.queues.PortDirectory;
import io.github.backstop.console.failures.queues.QueueSession;
import io.github.backstop.console.failures.queues.Transfer;
import io.github.backstop.console.failures.queues.TransferResult;
import io.github.backstop.console.jmx.PortRefusedException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;

/** Watches the first messages that a job resends to one queue, so that the rest stay if the fault is not fixed. */
final class ResendTrial {
    static final int SIZE = 10;
    private static final Duration POLL = Duration.ofMillis(100);
    /** How long a consumer that this server cannot see gets to return a message. */
    private static final Duration QUIET = Duration.ofSeconds(2);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int REST_FACTOR = 10;

    private record Sent(QueueSession session, String queue, String messageId) {
    }

    private final String target;
    private final TargetPorts consumers;
    private final InstantSource clock;
    private final List<Sent> sent = new ArrayList<>();
    /** Other messages that share an id with a sent one, and must not be taken for its return. */
    private final Map<Sent, Set<String>> duplicates = new HashMap<>();
    private boolean awaited;
    private boolean confirmed;
    private long nextCheck = System.nanoTime();

    ResendTrial(JobStep first, PortDirectory ports, InstantSource clock) {
        target = first.target();
        consumers = new TargetPorts(first, ports);
        this.clock = clock;
    }

    TransferResult send(JobStep step, QueueSession session, Transfer transfer) {
        if (sent.size() == SIZE) {
            return session.transfer(transfer);
        }
        Sent message = new Sent(session, step.source(), step.message().messageId());
        Set<String> others = new HashSet<>(duplicates.containsKey(message) ? duplicates.get(message) : find(message));
        TransferResult result = session.transfer(transfer);
        if (result.status() == TransferResult.Status.DONE) {
            others.remove(step.message().id());
            duplicates.put(message, others);
            sent.add(message);
        }
        return result;
    }

    boolean mustWait() {
        return sent.size() == SIZE && !awaited;
    }

    /** Waits until the first messages have been processed. Returns the reason to stop, if there is one. */
    Optional<String> awaitOutcome(Future<?> cancelled) {
        awaited = true;
        Instant start = clock.instant();
        Instant lastBusy = start;
        while (true) {
            Instant now = clock.instant();
            boolean busy = consumers.areRunning() && (isAnyWaiting() || !consumers.mayHaveFinished(SIZE));
            lastBusy = busy ? now : lastBusy;
            confirmed = !busy && consumers.committed() > 0;
            boolean over = (!busy && consumers.areIdle() && consumers.committed() >= SIZE)
                    || now.isAfter(lastBusy.plus(QUIET)) || now.isAfter(start.plus(PATIENCE));
            Optional<String> verdict = verdict(over);
            if (over || verdict.isPresent() || Indexer.await(cancelled, POLL)) {
                return verdict;
            }
        }
    }

    /** Looks again now and then, because a slow consumer may fail them after the wait. */
    Optional<String> recheck() {
        long start = System.nanoTime();
        if (sent.isEmpty() || start - nextCheck < 0) {
            return Optional.empty();
        }
        Optional<String> verdict = verdict(false);
        nextCheck = start + POLL.toNanos() + (System.nanoTime() - start) * REST_FACTOR;
        return verdict;
    }

    /** Returns whether a port of this server was seen to process them. */
    boolean isConfirmed() {
        return confirmed;
    }

    private Optional<String> verdict(boolean last) {
        long returned = duplicates.entrySet().stream().mapToLong(entry -> find(entry.getKey()).stream()
                .filter(name -> !entry.getValue().contains(name)).count()).sum();
        long failedHere = consumers.failed(sent.stream().map(Sent::messageId).toList());
        long failed = Math.min(sent.size(), Math.max(returned, failedHere));
        boolean blocked = failedHere > 0 && (!consumers.areRunning() || (last && consumers.committed() == 0));
        return 2 * failed >= SIZE || blocked ? Optional.of(failed + " of the first " + sent.size()
                + " messages resent to " + target + " failed again. The rest were not resent.") : Optional.empty();
    }

    private boolean isAnyWaiting() {
        try {
            return duplicates.keySet().stream()
                    .anyMatch(one -> !one.session().names(target, one.messageId()).isEmpty());
        } catch (PortRefusedException cannotBrowse) {
            return false;
        }
    }

    private static List<String> find(Sent message) {
        return message.session().names(message.queue(), message.messageId());
    }
}
