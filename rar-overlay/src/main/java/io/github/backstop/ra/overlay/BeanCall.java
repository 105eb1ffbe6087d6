// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.platform.ServerFailures;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.runtime.Delivery;
import io.github.backstop.runtime.ListenerPort;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.transaction.Transaction;
import java.util.Optional;

/**
 * Calls the bean through the server's endpoint, and forbids the commit of a transaction that the call has spoiled.
 *
 * @param resource        null without a transaction
 * @param whenUndeploying told if the server has kept the message from a bean that it is undeploying
 */
record BeanCall(GatedEndpoint owner, ObservedXaResource resource, ListenerPort port, GatedEndpointFactory bean,
        RollbackCause cause, Runnable whenUndeploying) {

    /** Throws what the server throws, or returns it if the adapter must not see it. */
    Optional<Throwable> run(MessageEndpoint endpoint, Message message, Delivery delivery, String messageId) {
        if (resource == null) {
            ((MessageListener) endpoint).onMessage(message);
            return Optional.empty();
        }
        resource.watchForEnd(bean.registry());
        resource.watchForTimeout(delivery);
        Transaction transaction = LostTransaction.current(bean.registry());
        try {
            ((MessageListener) endpoint).onMessage(message);
        } catch (RuntimeException | Error e) {
            if (ServerFailures.mustRollBack(e)) {
                owner.forbidCommit();
            }
            if (ServerFailures.isUndeploying(e) && owner.isInTransaction()) {
                whenUndeploying.run();
                ServerFailures.awaitDeactivation(bean::isOpen);
            }
            if (owner.isInTransaction() && !resource.isVetoed() && bean.hidesException()) {
                return Optional.of(e); // the server may yet roll back for it
            }
            throw e;
        } finally {
            resource.watchForTimeout(null);
            if (transaction != null && !transaction.equals(LostTransaction.current(bean.registry()))) {
                AdapterMessage.TRANSACTION_LOST.log(port.identity().name(), messageId);
                owner.forbidCommit();
                cause.transactionLost();
                LostTransaction.takeBack(transaction, port.identity().name());
            }
        }
        if (owner.isInTransaction()) {
            cause.beanReturned(bean.registry());
        }
        return Optional.empty();
    }
}
