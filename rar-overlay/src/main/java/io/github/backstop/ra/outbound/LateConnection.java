// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.mq.MqFailure;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;

/**
 * A connection for an application that ends after its server's pools. Only a pool can enlist a branch that the server
 * would recover, so its work is a local transaction that completes right after the thread's.
 */
record LateConnection(ManagedMqConnection connection) implements Synchronization {

    static Lease open(BackstopManagedConnectionFactory factory, UserRequest user) throws ResourceException {
        ManagedMqConnection connection = (ManagedMqConnection) factory.createManagedConnection(null, user);
        if (!factory.pool().transaction().exists()) {
            return new Lease(connection, connection::destroy);
        }
        try {
            connection.physical().beginLocal();
            // Once the adapter has ended, Liberty's registry drops a synchronization without a word.
            PoolState.libertyManager().orElseThrow().getTransaction()
                    .registerSynchronization(new LateConnection(connection));
            return (Lease) connection.getConnection(null, user);
        } catch (IllegalStateException | RollbackException | SystemException ended) {
            connection.destroy();
            throw new ResourceException("this thread's transaction accepts no more work", ended);
        }
    }

    @Override
    public void beforeCompletion() { }

    @Override
    public void afterCompletion(int status) {
        boolean committed = status == Status.STATUS_COMMITTED;
        try {
            if (committed) {
                connection.physical().commitLocal();
            } else {
                connection.physical().rollbackLocal();
            }
        } catch (JMSException e) {
            if (committed) {
                OutboundMessage.LATE_COMMIT_FAILED.log(MqFailure.of(e).text());
            }
        } finally {
            connection.destroy();
        }
    }
}
