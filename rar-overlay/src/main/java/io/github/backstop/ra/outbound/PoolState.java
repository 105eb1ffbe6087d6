// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.platform.ServerTransactions;
import jakarta.resource.spi.ResourceAdapterAssociation;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Optional;

/** What the connections of one pool share while it runs, and what they know of its server. Thread safe. */
final class PoolState {
    private final ResourceAdapterAssociation factory;
    private final Reservations reservations = new Reservations();
    private volatile TransactionSynchronizationRegistry registry;
    private volatile boolean registryFailureLogged;
    private volatile boolean transactional;
    private volatile long lastLoss;
    private volatile PoolRules rules;

    PoolState(ResourceAdapterAssociation factory) {
        this.factory = factory;
    }

    /** Whether the server has shown that this pool supports transactions. No contract tells the adapter directly. */
    boolean supportsTransactions() {
        return transactional;
    }

    /** Returns a value that changes whenever a connection of this pool breaks. */
    long lastLoss() {
        return lastLoss;
    }

    void noteLoss() {
        lastLoss = System.nanoTime();
    }

    void transactionRequested() {
        transactional = true;
    }

    /** The registry is fetched on first use: Payara looks it up in JNDI, which can fail while the server starts. */
    TransactionSynchronizationRegistry registry() {
        if (registry == null && factory.getResourceAdapter() instanceof TransactionRegistrySource source) {
            try {
                source.transactionRegistry().ifPresent(found -> registry = found);
            } catch (RuntimeException e) {
                if (!registryFailureLogged) {
                    registryFailureLogged = true;
                    OutboundMessage.NO_REGISTRY.log(e);
                }
            }
        }
        return registry;
    }

    PoolRules rules() {
        if (rules == null) {
            synchronized (this) {
                if (rules == null) {
                    rules = PoolRules.ofServer();
                }
            }
        }
        return rules;
    }

    Reservations reservations() {
        return reservations;
    }

    ThreadTransaction transaction() {
        if (registry() == null) {
            return ThreadTransaction.UNKNOWN;
        }
        ThreadTransaction seen = ThreadTransaction.of(registry);
        // Liberty's registry ends with the adapter, and then tells the remaining applications that they have none.
        return seen.exists() ? seen : libertyManager().map(ThreadTransaction::of).orElse(seen);
    }

    static Optional<TransactionManager> libertyManager() {
        return ServerTransactions.libertyManager(TransactionManager.class);
    }

    /** Returns the key of a transaction whose {@code afterCompletion} callbacks this thread is running. */
    Optional<Object> completedTransaction(ThreadTransaction ofThread) {
        return ofThread.state() == ThreadTransaction.State.NONE
                ? Optional.ofNullable(registry.getTransactionKey()).or(rules()::completedInCall) : Optional.empty();
    }
}
