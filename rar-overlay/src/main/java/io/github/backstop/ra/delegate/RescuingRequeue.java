// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.port.policy.DeliveryOutcome;
import io.github.backstop.port.policy.FailedDelivery;
import io.github.backstop.port.policy.Rejection;
import io.github.backstop.ra.overlay.BackoutRequeue;
import jakarta.jms.Message;

/**
 * For a provider that acknowledges a message on which a bean without a transaction has failed. There will be no second
 * delivery, so the message is moved at its first failure.
 */
record RescuingRequeue(String port, BackoutRequeue requeue, boolean hasQueue) implements BackoutRequeue {
    @Override
    public boolean acknowledgesFailures() {
        return true;
    }

    @Override
    public void rescue(Message message, String messageId) {
        if (hasQueue) {
            Move move = requeue.move(message, 1);
            move.ended(DeliveryOutcome.COMMITTED);
            if (move.isDone()) {
                return;
            }
        }
        DelegateMessage.NOT_RESCUED.log(port, messageId);
    }

    @Override
    public boolean isPoison(String messageId, int deliveryNumber) {
        return requeue.isPoison(messageId, deliveryNumber);
    }

    @Override
    public String rejectionRefused(boolean inTransaction) {
        return requeue.rejectionRefused(inTransaction);
    }

    @Override
    public void rejected(String messageId, Rejection rejection) {
        requeue.rejected(messageId, rejection);
    }

    @Override
    public Move move(Message message, int failures) {
        return requeue.move(message, failures);
    }

    @Override
    public void failed(FailedDelivery failure) {
        requeue.failed(failure);
    }
}
