// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.config.RequeueEngine;
import io.github.backstop.ra.inbound.ConsumerType;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.Finder;
import io.github.backstop.ra.inbound.MessageSource;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.inbound.QueueAccess;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Consumes by marking messages with IBM's base classes and getting them through JMS, which lets a message wait.
 *
 * @param selectors of all active consumers of the queue; empty if one of them takes every message
 */
public record MarkingConsumer(Supplier<Optional<List<String>>> selectors, boolean receivesDirectly,
                              LongSupplier millis) implements ConsumerType {

    public static final String NAME = "the port's own connection consumer";

    @Override
    public String name() {
        return NAME;
    }

    /** A selector needs a JMS browser, which moves what it meets. */
    @Override
    public boolean letsClientMove(MessageSource source) {
        return source.selector() != null;
    }

    /**
     * This consumer opens an exclusive queue for each get, so two servers would take turns. Unless messages are to wait
     * or to be discarded, a session that holds the queue does the work instead. A port that waits as a whole chooses
     * no message either, and IBM's consumer serves it on one connection fewer, if the bean has a global transaction.
     */
    @Override
    public ConsumerType forQueue(DeliveryLoop loop, PooledSession first, QueueAccess access, boolean xa) {
        PortSettings settings = loop.settings();
        new ClientsThreshold(loop.source(), loop.activation()).check();
        if (loop.mode().delaysMessages() || !settings.messageRetention()) {
            return this;
        } else if (access.exclusive()) {
            return new NonAsfConsumer(NonAsfConsumer.USUAL_TIMEOUT, true, false, false);
        }
        boolean ordered = loop.mode().isOrdered();
        return ordered && xa && settings.engine() == RequeueEngine.AUTO ? new AsfConsumer(receivesDirectly) : this;
    }

    @Override
    public List<Finder> finders(DeliveryLoop loop, QueueAccess access) {
        if (!access.byId()) {
            throw access.refusal("engine=BACKSTOP, redeliveryDelay and messageRetention=false get messages by MsgId",
                    "INDXTYPE(MSGID)");
        }
        return List.of(new MarkingFinder(loop, access, millis, selectors));
    }
}
