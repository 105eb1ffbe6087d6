// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.dlq.move.MessageReference;
import io.github.backstop.port.policy.FailedDelivery;
import io.github.backstop.ra.overlay.GatedEndpoint;
import io.github.backstop.ra.requeue.MoveOutcome;
import io.github.backstop.ra.requeue.Requeue;
import jakarta.jms.Message;
import java.util.Optional;

/** Messages that failed too often, in one delivery: kept from the bean, and moved once their transaction is over. */
final class PoisonGuard {
    private final Requeue requeue;
    private MessageReference current; // null until a message has been received
    private boolean heldBack;
    private Optional<FailedDelivery> failure = Optional.empty();

    public PoisonGuard(Requeue requeue) {
        this.requeue = requeue;
    }

    /** Whether the bean must not see the message; its transaction then cannot commit any more. */
    public boolean holdsBack(Message message, GatedEndpoint endpoint) {
        current = requeue.reference(message);
        endpoint.identifiedBy(current.traits());
        heldBack = requeue.holdsBack(current);
        if (heldBack) {
            endpoint.forbidCommit();
        }
        return heldBack;
    }

    /** With several sessions, IBM's connection consumer sees a message as soon as its transaction has rolled back. */
    void beanReturned(DeliveryLoop loop, boolean threw) {
        if (current != null && loop.settings().maximumSessions() > 1 && loop.consumerLogin.isNeededFor(current)
                && (threw || loop.factory.isRollingBack())) {
            loop.consumerLogin.send();
        }
    }

    /** The delivery is over. */
    public void ended(GatedEndpoint endpoint) {
        failure = endpoint.failure();
    }

    /** Whether the delivery that is over was rolled back, and the port goes on. */
    public boolean hasFailed() {
        return heldBack || failure.isPresent();
    }

    /** Before the session asks for its next message: it would else get the one that is to be moved. */
    public void requeue(DeliveryLoop loop) {
        if (heldBack) {
            requeue.moveHeldBack(current);
        } else if (current != null && failure.isPresent()
                && requeue.afterFailure(current, failure.get()) == MoveOutcome.NOT_DUE && precedesClient(loop)) {
            requeue.moveBeforeClient(current, failure.get());
            if (loop.consumerLogin.isNeededFor(current) && !requeue.hasJustMoved(current.messageId())) {
                loop.consumerLogin.send();
            }
        }
    }

    /** A stopping port moves nothing. With a free session, IBM's connection consumer has begun its move already. */
    private static boolean precedesClient(DeliveryLoop loop) {
        return loop.isAdmitting() && (!loop.type.loadsSessions() || loop.settings().maximumSessions() == 1);
    }
}
