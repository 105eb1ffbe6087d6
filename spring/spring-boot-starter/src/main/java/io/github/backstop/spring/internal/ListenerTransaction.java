// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.util.function.Predicate;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;

/**
 * Spring's part of one delivery. It ends before the port commits the session, so a database commits first.
 *
 * @param factory the key under which a JmsTemplate finds the session
 * @param joins   whether a JmsTemplate sends in the delivery's transaction; on an untransacted container it never did
 * @param manager of the container, or null
 * @param retries is given the failure to begin a transaction, and returns whether to try again
 */
record ListenerTransaction(ConnectionFactory factory, boolean joins, PlatformTransactionManager manager,
                           TransactionDefinition definition, Predicate<RuntimeException> retries) {

    /** The call of the listener. */
    interface Call {
        void run() throws JMSException;
    }

    /** Returns false if the transaction was marked for rollback, so that the message must come again. */
    boolean run(SessionBinding binding, Call call) throws JMSException {
        if (!joins) {
            managed(call);
            return true;
        }
        binding.bind();
        try {
            return managed(() -> {
                if (manager != null) {
                    binding.follow(manager);
                }
                call.run();
                binding.listenerReturned();
            });
        } catch (Throwable failure) {
            binding.commitIfDatabaseHas();
            throw failure;
        } finally {
            binding.unbind();
        }
    }

    private boolean managed(Call call) throws JMSException {
        if (manager == null) {
            call.run();
            return true;
        }
        TransactionStatus status = begin();
        try {
            call.run();
        } catch (Throwable failure) { // a listener in Kotlin can throw any checked exception
            try {
                manager.rollback(status);
            } catch (RuntimeException also) {
                failure.addSuppressed(also);
            }
            throw failure;
        }
        boolean commits = !status.isRollbackOnly();
        manager.commit(status);
        return commits;
    }

    private TransactionStatus begin() {
        while (true) {
            try {
                return manager.getTransaction(definition);
            } catch (CannotCreateTransactionException failure) {
                if (!retries.test(failure)) {
                    throw failure;
                }
            }
        }
    }
}
