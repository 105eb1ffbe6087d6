// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.port.message.WatchedQueues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** One port's share of a {@link QueueDepthWatch}. It has no samples until {@link QueueWatches#start} is called. */
public final class PortWatch implements WatchedQueues {

    private final String name;
    private final QueueProbe probe;
    private volatile Optional<QueueDepthWatch> watch = Optional.empty();
    private volatile List<QueueSample> samples = List.of();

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
        watch.ifPresent(shared -> shared.refresh(maxAge, wait));
    }

    String name() {
        return name;
    }

    void join(QueueDepthWatch shared) {
        shared.add(this);
        watch = Optional.of(shared);
    }

    /** A queue that cannot be read hides no other queue, of this port or of another. */
    List<QueueSample> poll(QueuePoll poll, Consumer<String> problems) {
        List<QueueSample> found = new ArrayList<>();
        for (MessagePlace place : MessagePlace.values()) {
            try {
                probe.sample(place, poll).ifPresent(found::add);
            } catch (RuntimeException e) {
                problems.accept(e instanceof MessageRefusedException ? e.getMessage() : e.toString());
            }
        }
        samples = List.copyOf(found);
        return found;
    }
}
