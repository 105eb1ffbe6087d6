// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.platform.recovery.DataSources;
import io.github.backstop.ra.support.AdapterMessage;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Instant;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * The prepared branches for which the server has called neither commit nor rollback. Payara leaves all branches so when
 * a resource without XA fails to commit. See docs/design/transactions.md. Thread safe.
 */
public final class UndecidedBranches {

    /** One for all resources, because recovery ends a branch through another than the one that prepared it. */
    public static final UndecidedBranches SHARED = new UndecidedBranches();

    private static final HexFormat HEX = HexFormat.of();

    /** A branch whose transaction is over, and that only the server's recovery can end. */
    public record Abandoned(String xid, String owner, Instant since, String explanation) { }

    private record Prepared(String id, Xid xid, XAResource resource, Supplier<String> owner, long order) { }

    private final Map<String, Prepared> prepared = new ConcurrentHashMap<>();
    private final Map<String, Abandoned> abandoned = new ConcurrentHashMap<>();
    private final AtomicLong order = new AtomicLong();

    private UndecidedBranches() { }

    /**
     * Has {@link #ended} called when the thread's transaction ends. An interposed callback runs before Payara's pools
     * take their connections back, so each branch's session is still free.
     *
     * @param registry null if the server offers none
     */
    public void watch(TransactionSynchronizationRegistry registry, Xid branch) {
        try {
            if (registry != null && registry.getTransactionStatus() == Status.STATUS_ACTIVE) {
                registry.registerInterposedSynchronization(new Synchronization() {
                    @Override
                    public void beforeCompletion() { }

                    @Override
                    public void afterCompletion(int status) {
                        ended(branch, status);
                    }
                });
            }
        } catch (RuntimeException rollingBack) {
            // The transaction has timed out meanwhile, and prepares nothing.
        }
    }

    public void prepared(Xid xid, XAResource resource, Supplier<String> owner) {
        String id = id(xid);
        prepared.put(id, new Prepared(id, xid, resource, owner, order.incrementAndGet()));
    }

    /** Call it before each commit or rollback, so that a decision counts even if it fails or is only saved. */
    public void decided(Xid xid) {
        if (!prepared.isEmpty() || !abandoned.isEmpty()) {
            String id = id(xid);
            prepared.remove(id);
            abandoned.remove(id);
        }
    }

    /** Rolls back or reports each undecided branch of this branch's transaction, which has ended with that status. */
    public void ended(Xid branch, int status) {
        if (status == Status.STATUS_ROLLEDBACK) {
            // first, so that the redelivery finds no row locked
            DataSources.rollBackAbandoned(branch.getFormatId(), branch.getGlobalTransactionId());
        }
        if (prepared.isEmpty()) {
            return;
        }
        String transaction = transaction(branch);
        // A delivery's own branch prepares first. It ends last, so that the redelivery finds nothing locked.
        for (Prepared left : prepared.values().stream().filter(one -> one.id().startsWith(transaction))
                .sorted(Comparator.comparingLong(Prepared::order).reversed()).toList()) {
            if (prepared.remove(left.id()) == null) {
                continue;
            }
            if (status == Status.STATUS_ROLLEDBACK) {
                rollBack(left);
            } else {
                report(left.id(), left.owner().get(), "the server has not said that it was rolled back");
            }
        }
    }

    private void rollBack(Prepared branch) {
        AdapterMessage.ABANDONED_BRANCH_UNDONE.log(branch.owner().get(), branch.id());
        try {
            branch.resource().rollback(branch.xid());
        } catch (XAException e) {
            boolean undone = e.errorCode == XAException.XAER_NOTA || e.errorCode == XAException.XA_HEURRB
                    || (e.errorCode >= XAException.XA_RBBASE && e.errorCode <= XAException.XA_RBEND);
            if (!undone) {
                leftOpen(branch.xid(), branch.owner().get(), e);
            }
        } catch (RuntimeException e) {
            leftOpen(branch.xid(), branch.owner().get(), e);
        }
    }

    /** Reports a branch that the server has left, prepared or not, and whose rollback has failed. */
    public void leftOpen(Xid xid, String owner, Exception failure) {
        report(id(xid), owner, "the branch's rollback failed with "
                + (failure instanceof XAException xa ? "XA error " + xa.errorCode : failure.getClass().getName()));
    }

    private void report(String id, String owner, String reason) {
        String explanation = "its transaction is over, but " + reason + ". Restart the server, so that its recovery "
                + "ends the branch, and compare the database with the queues";
        abandoned.put(id, new Abandoned(id, owner, Instant.now(), explanation));
        AdapterMessage.ABANDONED_BRANCH_PENDING.log(owner, id, explanation);
    }

    public List<Abandoned> abandoned() {
        return List.copyOf(abandoned.values());
    }

    /** Names the port's oldest locked message. Returns an empty string if the server has abandoned none. */
    public String problemOf(String port) {
        String prefix = "port " + port + ", ";
        return abandoned.values().stream().filter(branch -> branch.owner().startsWith(prefix))
                .min(Comparator.comparing(Abandoned::since)).map(branch -> branch.owner().substring(prefix.length())
                        + " is locked: " + branch.explanation()).orElse("");
    }

    private static String transaction(Xid xid) {
        return xid.getFormatId() + ":" + HEX.formatHex(xid.getGlobalTransactionId()) + ":";
    }

    private static String id(Xid xid) {
        return transaction(xid) + HEX.formatHex(xid.getBranchQualifier());
    }
}
