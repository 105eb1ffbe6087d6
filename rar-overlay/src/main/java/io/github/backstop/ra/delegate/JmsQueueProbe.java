// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.port.message.QueueDepth;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.ra.watch.QueuePoll;
import io.github.backstop.ra.watch.QueueProbe;
import jakarta.jms.JMSException;
import java.time.Instant;
import java.util.Optional;

/** Reads a port's queue depths behind a wrapped adapter, where browsing is the only way to count. */
public final class JmsQueueProbe implements QueueProbe {

    private final JmsMessages messages;
    private final DelegateSource source;
    private final JmsPlaces places;
    private final int limit;

    JmsQueueProbe(JmsMessages messages, DelegateSource source, JmsPlaces places, int limit) {
        this.messages = messages;
        this.source = source;
        this.places = places;
        this.limit = limit;
    }

    /** Returns the connection factory's JNDI name, which is all that tells one broker from another. */
    public String factoryName() {
        return RequeueFactory.name(source.settings());
    }

    @Override
    public Optional<QueueSample> sample(MessagePlace place, QueuePoll poll) {
        return (place == MessagePlace.INPUT ? input() : Optional.ofNullable(places.watched().get(place))).map(queue -> {
            QueueDepth counted = poll.once(new QueuePoll.Request<>(QueueDepth.class, queue.queue()),
                    () -> messages.depth(place, queue, limit));
            return new QueueSample(new QueueDepth(place, queue.queue(), counted.depth(), counted.oldest()),
                    queue.queue(), "", factoryName(), counted.depth() >= limit, Instant.now());
        });
    }

    @Override
    public Optional<Boolean> finds(String messageId, QueuePoll poll) {
        try {
            return input().map(queue -> messages.has(queue, messageId));
        } catch (MessageRefusedException notBrowsable) {
            return Optional.empty();
        }
    }

    /** A port that moves no messages needs no connection factory, so its absence deserves no warning. */
    private Optional<JmsPlace> input() {
        try {
            return RequeueFactory.findIfThereIsOne(source.settings()).isEmpty() || source.isOnTopic()
                    || source.movesWhileBrowsing() ? Optional.empty() : Optional.of(places.of(MessagePlace.INPUT));
        } catch (JMSException e) {
            throw MessageRefusedException.byProvider(e);
        }
    }
}
