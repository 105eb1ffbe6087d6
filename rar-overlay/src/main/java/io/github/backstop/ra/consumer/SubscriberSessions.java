// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import io.github.backstop.ra.inbound.ConsumerType;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.Finder;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.inbound.PortTopic;
import io.github.backstop.ra.inbound.QueueAccess;
import jakarta.jms.JMSException;
import java.util.List;

/**
 * Consumes a non-durable subscription whose queue the port may not open by name. IBM's connection consumer does that
 * for a move, and its failure would end the subscription. A session moves through the subscription's own handle, so
 * here each session receives by itself, and all share one subscription.
 */
record SubscriberSessions(PortTopic topic) implements ConsumerType {

    private static final NonAsfConsumer RECEIVING =
            new NonAsfConsumer(NonAsfConsumer.USUAL_TIMEOUT, true, true, false);

    @Override
    public String name() {
        return "sessions of the port's own";
    }

    @Override
    public boolean keepsUnmovableMessages() {
        return RECEIVING.keepsUnmovableMessages();
    }

    @Override
    public boolean needsAllSessions() {
        return true;
    }

    @Override
    public boolean sharesSubscription() {
        return true;
    }

    @Override
    public void prepare(PooledSession session) throws JMSException {
        session.receiveFrom(topic);
        RECEIVING.prepare(session);
    }

    @Override
    public List<Finder> finders(DeliveryLoop loop, QueueAccess access) {
        return RECEIVING.finders(loop, access);
    }
}
