// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.server;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionSynchronizationRegistry;
import javax.transaction.xa.XAResource;

/** The registry of the thread's {@link TestTransaction}. */
public enum TestRegistry implements TransactionSynchronizationRegistry {

    /** The key is the transaction, as on Payara. */
    OPEN,
    /** An adapter cannot reach the transaction, as on Liberty. */
    CLOSED;

    @Override
    public Object getTransactionKey() {
        return TestTransaction.current().map(current -> this == OPEN ? new Key(current) : current).orElse(null);
    }

    @Override
    public int getTransactionStatus() {
        return TestTransaction.current().map(TestTransaction::status).orElse(Status.STATUS_NO_TRANSACTION);
    }

    @Override
    public void registerInterposedSynchronization(Synchronization synchronization) {
        TestTransaction.current().orElseThrow().beforeCompletion(synchronization::beforeCompletion);
        TestTransaction.current().orElseThrow().afterCompletion(synchronization::afterCompletion);
    }

    @Override
    public void setRollbackOnly() {
        TestTransaction.current().orElseThrow().setRollbackOnly();
    }

    @Override
    public boolean getRollbackOnly() {
        return getTransactionStatus() != Status.STATUS_ACTIVE;
    }

    @Override
    public void putResource(Object key, Object value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Object getResource(Object key) {
        throw new UnsupportedOperationException();
    }

    private record Key(TestTransaction transaction) implements Transaction {

        @Override
        public boolean enlistResource(XAResource resource) {
            transaction.enlist(resource);
            return true;
        }

        @Override
        public int getStatus() {
            return transaction.status();
        }

        @Override
        public void setRollbackOnly() {
            transaction.setRollbackOnly();
        }

        @Override
        public boolean delistResource(XAResource resource, int flag) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void registerSynchronization(Synchronization synchronization) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void commit() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void rollback() {
            throw new UnsupportedOperationException();
        }
    }
}
