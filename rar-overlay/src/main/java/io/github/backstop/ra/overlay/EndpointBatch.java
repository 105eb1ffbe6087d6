// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.platform.ServerTransactions;
import io.github.backstop.port.verdict.DeliveryOutcome;
import jakarta.resource.ResourceException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Further deliveries in the transaction that an endpoint has begun. An endpoint takes one message for each
 * {@code beforeDelivery}, so each further message has its own, without a resource, whose bean joins the thread's
 * transaction. The server still coordinates, and recovery is unchanged. Used by one thread.
 *
 * <p>A rollback is a failure of no message, unless the bean has rejected one. The messages share a persistence context,
 * so the bean can fail on one for the work of another.
 */
public final class EndpointBatch {

    /** A batch takes no message after this, so that it stays well within the transaction timeout. */
    private static final int LONGEST_SECONDS = 5;

    private final GatedEndpointFactory factory;
    private final ObservedEndpoint first;
    private final Predicate<Throwable> outage;
    private final List<ObservedEndpoint> further = new ArrayList<>();
    private ObservedEndpoint endedBy; // null unless the bean has failed in a further delivery
    private boolean shared;

    /**
     * @param first  has had its message, and is still in its transaction
     * @param outage see {@link GatedEndpoint#excuseRollbacks}
     */
    public EndpointBatch(GatedEndpointFactory factory, GatedEndpoint first, Predicate<Throwable> outage) {
        this.factory = factory;
        this.first = (ObservedEndpoint) first;
        this.outage = outage;
    }

    /** Returns an endpoint that the port has admitted, or nothing if the batch must end. Ask before each get. */
    public Optional<GatedEndpoint> next() {
        if (factory.registry() == null || !canCommit() || isOld()) {
            return Optional.empty();
        }
        try {
            ObservedEndpoint endpoint = factory.endpointWithoutBranch();
            further.add(endpoint);
            endpoint.enter();
            endpoint.branch().started();
            return Optional.of(endpoint);
        } catch (ResourceException gateClosedOrPoolEmpty) {
            return Optional.empty();
        }
    }

    private boolean canCommit() {
        return !first.branch().isVetoed() && factory.registry().getTransactionStatus() == Status.STATUS_ACTIVE;
    }

    private boolean isOld() {
        return first.branch().secondsSinceStart() >= LONGEST_SECONDS;
    }

    /** The transaction has got a further message or failed to, so a rollback says nothing about the first. */
    public void grown() {
        shared = true;
        first.excuseRollbacks(this::excuse);
    }

    @SuppressWarnings("ReturnValueIgnored") // the rollback is excused either way
    private boolean excuse(Throwable thrown) {
        outage.test(thrown); // it reports one
        if (ServerTransactions.reportsTimeout(thrown)) {
            endedBy = null;
        }
        return true;
    }

    /** The endpoint that {@link #next} returned last has had its message. */
    public void delivered() {
        ObservedEndpoint last = further.get(further.size() - 1);
        first.branch().holds(last.messageId());
        if (last.branch().isVetoed()) {
            first.forbidCommit();
        }
        if (!canCommit()) {
            endedBy = hasTimedOut() ? null : last;
            first.forbidCommit(); // so that the rollback is not logged as an error of the first message
        }
        last.releaseServersEndpoint(); // Payara's holds an instance of the bean's pool
    }

    private boolean hasTimedOut() {
        TransactionSynchronizationRegistry registry = factory.registry();
        int status = registry.getTransactionStatus();
        return isOld() || (status != Status.STATUS_ACTIVE && status != Status.STATUS_MARKED_ROLLBACK)
                || first.branch().isPastTimeout(first.branch().secondsSinceStart())
                || ServerTransactions.isExpired(registry.getTransactionKey());
    }

    /** Tells the port how each further delivery has ended. Call it once, after the first endpoint's transaction. */
    public void end() {
        ObservedXaResource outcome = first.branch();
        if (endedBy != null) {
            endedBy.endedBatch();
        }
        for (ObservedEndpoint endpoint : further) {
            if (outcome.wasCommitted()) {
                endpoint.branch().committed();
            } else if (outcome.outcome() == DeliveryOutcome.CONNECTION_BROKEN) {
                endpoint.branch().broken();
            }
            endpoint.excuseRollbacks(this::excuse);
            endpoint.release();
        }
    }

    /** Whether messages went back to their queue together. */
    public boolean wasUndone() {
        return shared && !first.branch().wasCommitted();
    }

    /** Whether it was undone on a working connection, and no message accounts for that. */
    public boolean isUnexplained() {
        return wasUndone() && !first.branch().wasBroken()
                && further.stream().allMatch(endpoint -> endpoint.failure().isEmpty());
    }
}
