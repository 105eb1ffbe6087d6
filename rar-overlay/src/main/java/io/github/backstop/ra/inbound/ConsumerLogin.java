// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.connector.internal.RefusedLogins;
import io.github.backstop.dlq.move.MessageReference;
import io.github.backstop.ra.loader.ContextLoader;
import io.github.backstop.ra.mq.MqConnections;
import jakarta.jms.JMSException;

/**
 * IBM's connection consumer logs in for the first message that it moves, twice if it is refused, and outside the limit
 * on refused logins. So before it can see a message that has reached BOTHRESH, the port sends that login itself. After
 * a refusal the port closes the consumer and recovers, as the failed move would have made it do. Thread safe.
 */
final class ConsumerLogin {
    private record Refusal(Thread delivery, JMSException cause) { }

    private final DeliveryLoop loop;
    private volatile boolean accepted; // the consumer keeps the session of its first move
    private volatile Refusal refusal;

    ConsumerLogin(DeliveryLoop loop) {
        this.loop = loop;
    }

    /** Returns whether a rollback of this message would make the consumer log in. Never asks the queue manager. */
    boolean isNeededFor(MessageReference message) {
        return !accepted && loop.type.loadsSessions() && loop.source().destination() instanceof PortQueue queue
                && queue.origin().isKnownAsPoison(message.deliveryCount());
    }

    /** Call it while the consumer cannot see the message: it is locked, or the consumer waits for a session. */
    void send() {
        if (refusal == null && !loop.isOpen()) {
            return;
        }
        try {
            ContextLoader.callAsAdapter(() -> {
                MqConnections.session(loop.connection(), loop.connection()::createSession).close();
                return null;
            });
            accepted = true;
        } catch (JMSException e) {
            if (RefusedLogins.isRefusal(e)) { // the consumer reports anything else when it meets it
                refusal = new Refusal(Thread.currentThread(), e);
                loop.stopDelivering();
                loop.closeFinders();
            }
        }
    }

    /** A refusal is reported only now, or the port would blame the lost connection and not count the failure. */
    void deliveryEnded() {
        Refusal last = refusal;
        if (last != null && last.delivery().equals(Thread.currentThread())) {
            loop.reports.connectionLost(last.cause());
        }
    }
}
