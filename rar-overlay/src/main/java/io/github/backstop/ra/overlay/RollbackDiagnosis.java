// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.platform.PayaraInvocation;
import io.github.backstop.platform.ServerTransactions;
import io.github.backstop.port.failure.CommitFailure;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.RootCauses;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Optional;

/**
 * Works out why a transaction rolled back although the bean returned normally. Servers do not tell the adapter, so this
 * notes how far the commit got. It registers after the bean has returned, and therefore runs after a JPA flush.
 */
final class RollbackDiagnosis implements Synchronization {

    private enum Progress { UNKNOWN, MARKED_FOR_ROLLBACK, RETURNED, FLUSHED }

    /** Without a registry nothing changes after the start, so quick deliveries can share one. */
    private static final RollbackDiagnosis QUICK_WITHOUT_REGISTRY = new RollbackDiagnosis(null, 0);

    private final TransactionSynchronizationRegistry registry;
    private final long seconds;
    private volatile Progress progress = Progress.UNKNOWN;
    private Object transaction;
    private Optional<PayaraInvocation> invocation = Optional.empty();

    private RollbackDiagnosis(TransactionSynchronizationRegistry registry, long seconds) {
        this.registry = registry;
        this.seconds = seconds;
    }

    /**
     * Call it in the transaction, when the bean has returned.
     *
     * @param registry null if the server offers none
     * @param seconds  since the transaction began
     */
    static RollbackDiagnosis begin(TransactionSynchronizationRegistry registry, long seconds) {
        if (registry == null && seconds == 0) {
            return QUICK_WITHOUT_REGISTRY;
        }
        RollbackDiagnosis diagnosis = new RollbackDiagnosis(registry, seconds);
        if (registry != null) {
            diagnosis.register();
        }
        return diagnosis;
    }

    static FailureCause timeout(long seconds) {
        return new FailureCause("transaction timeout", "the bean was still running after " + seconds
                + " s; make it faster or raise the server's transaction timeout", "");
    }

    private void register() {
        try {
            int status = registry.getTransactionStatus();
            transaction = registry.getTransactionKey();
            if (status == Status.STATUS_ACTIVE) {
                registry.registerInterposedSynchronization(this);
                progress = Progress.RETURNED;
                invocation = PayaraInvocation.current();
            } else if (status != Status.STATUS_NO_TRANSACTION) {
                progress = Progress.MARKED_FOR_ROLLBACK;
            }
        } catch (RuntimeException e) {
            // The transaction ended meanwhile. A diagnosis must never fail a delivery.
        }
    }

    @Override
    public void beforeCompletion() {
        if (registry.getTransactionStatus() != Status.STATUS_MARKED_ROLLBACK) {
            progress = Progress.FLUSHED;
        }
    }

    @Override
    public void afterCompletion(int status) { }

    /** Returns why the commit failed, if the server knows that and has not thrown it. */
    Optional<Throwable> unthrown() {
        return invocation.flatMap(PayaraInvocation::failure)
                .filter(failure -> progress == Progress.RETURNED || RootCauses.givesReason(failure));
    }

    boolean wasMarked() {
        return progress == Progress.MARKED_FOR_ROLLBACK;
    }

    /** Returns where the commit failed; nothing if the transaction had timed out or was marked for rollback. */
    Optional<CommitFailure> failedStep(TransactionTrace branch, Throwable thrown) {
        if (branch.wasPrepared() || progress == Progress.FLUSHED) {
            return Optional.of(CommitFailure.PREPARE_REFUSED);
        }
        return progress == Progress.RETURNED && !hasTimedOut(branch, thrown) ? Optional.of(CommitFailure.BEFORE_PREPARE)
                : Optional.empty();
    }

    /** The first words decide the id of the failure's group, so they must not change. */
    private static String failedCommit(TransactionTrace branch, boolean resourceAnswered) {
        if (branch.hasFailed()) {
            return "the message provider refused to commit";
        }
        return "another resource of the transaction"
                + (resourceAnswered ? " refused to commit" : ", or the server's own transaction log, failed");
    }

    private boolean hasTimedOut(TransactionTrace branch, Throwable thrown) {
        return branch.isPastTimeout(seconds) || ServerTransactions.isExpired(transaction)
                || ServerTransactions.reportsTimeout(thrown);
    }

    /**
     * Returns the cause of the rollback, or {@link FailureCause#NONE} if nothing is known.
     *
     * @param thrown by the server when it ended the transaction, or null
     * @param noted  what a resource gives as the reason, or null
     */
    FailureCause cause(TransactionTrace branch, Throwable thrown, Throwable noted) {
        FailureCause reason = FailureCause.of(noted == null ? thrown : noted);
        String returned = "the bean returned after " + seconds + " s, ";
        Optional<CommitFailure> step = failedStep(branch, thrown);
        if (step.isPresent()) {
            return step.get().cause(returned + "then " + (step.get() == CommitFailure.PREPARE_REFUSED
                    ? failedCommit(branch, noted != null || CommitFailure.isFromResource(reason))
                    : "a JPA flush or another beforeCompletion callback failed"), reason);
        }
        if (hasTimedOut(branch, thrown)) {
            return timeout(seconds);
        }
        if (noted != null) {
            return reason;
        }
        // Timeouts are whole seconds, so a quicker bean has asked for the rollback itself.
        return wasMarked() && seconds > 0
                ? new FailureCause("marked for rollback", returned + "and had either called setRollbackOnly or "
                        + "exceeded the transaction timeout" + CommitFailure.detail(reason), "")
                : FailureCause.NONE;
    }
}
