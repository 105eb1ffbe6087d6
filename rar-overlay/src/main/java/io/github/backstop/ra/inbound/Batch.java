// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.overlay.EndpointBatch;
import io.github.backstop.ra.overlay.GatedEndpoint;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The messages that follow a new one in its container transaction. They are received directly and without waiting, so
 * none has been backed out. After a rollback they come through the finder, each in a transaction of its own.
 */
final class Batch {

    /** Gives a message to the bean. Returns whether the batch may go on. */
    interface Bean {
        boolean deliver(Message message, GatedEndpoint endpoint, PoisonGuard guard);
    }

    private final DeliveryLoop loop;
    private final EndpointBatch endpoints;
    private final Map<GatedEndpoint, PoisonGuard> members = new LinkedHashMap<>();

    Batch(DeliveryLoop loop, EndpointBatch endpoints) {
        this.loop = loop;
        this.endpoints = endpoints;
    }

    void fill(PooledSession session, Bean bean) throws JMSException {
        boolean goesOn = true;
        while (goesOn && members.size() + 1 < loop.units().batchSize() && loop.isAdmitting()) {
            Optional<GatedEndpoint> endpoint = endpoints.next();
            Message message = endpoint.isEmpty() ? null : receive(session);
            if (message == null) {
                return;
            }
            endpoints.grown();
            PoisonGuard guard = new PoisonGuard(loop.requeue());
            members.put(endpoint.get(), guard);
            goesOn = bean.deliver(message, endpoint.get(), guard);
            endpoints.delivered();
        }
    }

    private Message receive(PooledSession session) throws JMSException {
        try {
            return loop.backlog().nextInOrder(session);
        } catch (JMSException | RuntimeException | Error e) {
            endpoints.grown();
            throw e;
        }
    }

    /** The transaction is over. */
    void end() {
        endpoints.end();
        members.forEach((endpoint, guard) -> guard.ended(endpoint));
        if (endpoints.isUnexplained() && !members.isEmpty() && loop.isAdmitting()) {
            InboundLog.BATCH_ROLLED_BACK.log(loop.source().port(), members.size() + 1);
        }
    }

    boolean wentBack() {
        return endpoints.wasUndone();
    }

    void requeue() {
        members.values().forEach(guard -> guard.requeue(loop));
    }
}
