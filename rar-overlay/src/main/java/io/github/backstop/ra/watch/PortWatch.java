// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.port.message.QueueDepth;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.port.message.WatchedQueues;
import io.github.backstop.port.status.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One port's share of a {@link QueueDepthWatch}. It has no samples until {@link QueueWatches#start} is called. */
public final class PortWatch implements WatchedQueues {

    static final Duration NOT_ASKED = Duration.ofMillis(Long.MAX_VALUE);

    private final String name;
    private final QueueProbe probe;
    private volatile Optional<QueueDepthWatch> watch = Optional.empty();
    private volatile List<QueueSample> samples = List.of();
    private volatile Set<Sentence> problems = Set.of();
    private volatile Fault advice = Fault.NONE;
    private volatile Optional<Sought> sought = Optional.empty();
    // guarded by the shared watch
    /** The lowest age that anybody has asked for since its last read. */
    Duration wantedAge = NOT_ASKED;
    /** The number of its last read among those of the watch; 0 if it must be read next. */
    long turn;

    /** Each stop has its own, so that a poll that began before it cannot answer for it. */
    private record Sought(String messageId, AtomicBoolean missed) { }

    public PortWatch(String name, QueueProbe probe) {
        this.name = name;
        this.probe = probe;
    }

    @Override
    public List<QueueSample> samples() {
        return watch.filter(QueueDepthWatch::isOverdue).isPresent() ? List.of() : samples;
    }

    @Override
    public void refresh(Duration maxAge, Duration wait) {
        watch.ifPresent(shared -> shared.refresh(this, maxAge, wait));
    }

    @Override
    public void expire() {
        watch.ifPresent(shared -> shared.expire(this));
    }

    @Override
    public void lookFor(Optional<String> messageId) {
        sought = messageId.map(id -> new Sought(id, new AtomicBoolean()));
    }

    @Override
    public Consumer<List<String>> listing() {
        Optional<Sought> before = sought;
        return ids -> before.ifPresent(message -> message.missed()
                .set(message.messageId().isEmpty() ? ids.isEmpty() : !ids.contains(message.messageId())));
    }

    @Override
    public boolean hasMissedMessage() {
        return sought.filter(message -> message.missed().get()).isPresent();
    }

    @Override
    public Fault advice() {
        return advice;
    }

    @Override
    public String unknownDepths() {
        return Stream.concat(Stream.of(probe.leftOut()), problems.stream().map(Sentence::plain))
                .filter(reason -> !reason.isEmpty()).collect(Collectors.joining("; "));
    }

    String name() {
        return name;
    }

    void join(QueueDepthWatch shared) {
        shared.add(this);
        watch = Optional.of(shared);
    }

    /** A queue that cannot be read hides no other queue, of this port or of another. */
    List<QueueSample> poll(QueuePoll poll) {
        List<QueueSample> found = new ArrayList<>();
        Set<Sentence> failures = new LinkedHashSet<>();
        Fault missing = Fault.NONE;
        for (MessagePlace place : MessagePlace.values()) {
            try {
                probe.sample(place, poll).ifPresent(found::add);
            } catch (MissingQueueException e) {
                missing = e.fault();
            } catch (RuntimeException e) {
                failures.add(e instanceof MessageRefusedException refused ? refused.sentence()
                        : FailureCause.quoting(e.toString(), e));
            }
        }
        if (failures.isEmpty()) {
            sought.ifPresent(message -> probe.finds(message.messageId(), poll)
                    .ifPresent(there -> message.missed().set(!there)));
        }
        samples = List.copyOf(found);
        problems = failures;
        advice = missing;
        return found;
    }

    /** Returns why queues could not be read at its last poll. */
    Set<Sentence> problems() {
        return problems;
    }

    /** Takes over what was read for other ports, so that all tell the same about a queue that they share. */
    void adopt(List<QueueSample> newer) {
        samples = samples.stream().map(own -> newer.stream()
                .filter(other -> other.baseQueue().equals(own.baseQueue())
                        && other.queueManagerId().equals(own.queueManagerId()))
                .findFirst().map(other -> updated(own, other)).orElse(own)).toList();
    }

    private static QueueSample updated(QueueSample own, QueueSample other) {
        QueueDepth depth = new QueueDepth(own.depth().place(), own.depth().queue(), other.depth().depth(),
                other.depth().oldest());
        return new QueueSample(depth, own.baseQueue(), own.queueManager(), own.queueManagerId(), other.capped(),
                other.sampledAt(), other.capacity(), other.firstExpiry());
    }
}
