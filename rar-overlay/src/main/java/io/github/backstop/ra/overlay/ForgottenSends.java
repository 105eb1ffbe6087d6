// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.port.failure.Rejection;
import io.github.backstop.ra.sending.DeliveryEnd;
import io.github.backstop.runtime.ListenerPort;
import java.util.Optional;

/** Decides about a request whose bean has sent on a transacted session, and has neither committed nor rolled back. */
record ForgottenSends(ListenerPort port, BackoutRequeue requeue) {

    /**
     * Returns why the delivery must fail. If the bean has also replied, each retry would repeat that reply, so the
     * request is rejected. A bean that has failed by itself gets its retries.
     *
     * @param failed whether the bean has thrown, rejected its message or asked for a rollback
     */
    Optional<Exception> check(String messageId, boolean failed, boolean inTransaction) {
        Optional<DeliveryEnd.Unfinished> unfinished = DeliveryEnd.beanReturned(failed, inTransaction);
        if (unfinished.isEmpty()) {
            return Optional.empty();
        }
        Exception cause = unfinished.get().cause();
        if (unfinished.get().hasReplied() && !failed && requeue.rejectionRefused(inTransaction).isEmpty()) {
            port.reject(messageId, new Rejection("", cause.getMessage()));
        }
        return Optional.of(cause);
    }
}
