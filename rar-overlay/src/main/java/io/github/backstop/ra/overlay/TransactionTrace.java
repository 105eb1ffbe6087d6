// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.port.verdict.DeliveryOutcome;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;

/** What the transaction manager did with the message's branch. A rollback may come from its timer's thread. */
abstract class TransactionTrace {
    // guarded by this
    private boolean started;
    private boolean open; // the resource has the branch, and was asked neither to prepare nor to commit it
    private boolean committed;
    private boolean rolledBack;
    private boolean broken;
    private boolean prepared;
    private boolean failed;
    private boolean askedToCommit;
    private boolean askedToRollBack;
    private long startedAt;
    private int timeoutSeconds; // 0 = the manager has not said

    synchronized void started() {
        reset();
        started = true;
        startedAt = System.nanoTime();
    }

    /** Adapters keep a resource for many deliveries, and the server may begin one without a branch. */
    synchronized void reset() {
        started = false;
        open = false;
        committed = false;
        rolledBack = false;
        broken = false;
        prepared = false;
        failed = false;
        askedToCommit = false;
        askedToRollBack = false;
    }

    synchronized void opened() {
        open = true;
    }

    synchronized boolean isOpen() {
        return open;
    }

    /** The manager is about to prepare or commit the branch, so only it may roll back from now on. */
    synchronized void voting() {
        open = false;
    }

    synchronized void timeout(int seconds) {
        timeoutSeconds = seconds;
    }

    synchronized boolean isPastTimeout(long seconds) {
        return timeoutSeconds > 0 && seconds >= timeoutSeconds;
    }

    synchronized long secondsSinceStart() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedAt);
    }

    synchronized void prepared() {
        prepared = true;
    }

    synchronized boolean wasPrepared() {
        return prepared;
    }

    /** Whether the resource has refused a call for this branch. */
    synchronized boolean hasFailed() {
        return failed;
    }

    synchronized void committing() {
        askedToCommit = true;
    }

    synchronized void rollingBack() {
        askedToRollBack = true;
    }

    synchronized void committed() {
        committed = true;
    }

    synchronized void rolledBack() {
        open = false;
        rolledBack = true;
    }

    synchronized void broken() {
        broken = true;
    }

    synchronized void failed(XAException e) {
        // These codes mean that nothing has changed. After others, the provider or the completer ends the branch.
        open &= e.errorCode == XAException.XAER_PROTO || e.errorCode == XAException.XAER_INVAL;
        failed = true;
        if ((e.errorCode >= XAException.XA_RBBASE && e.errorCode <= XAException.XA_RBEND)
                || e.errorCode == XAException.XA_HEURRB) {
            rolledBack = true;
        } else if (e.errorCode == XAException.XA_HEURCOM) {
            committed = true;
        } else if (e.errorCode == XAException.XAER_RMFAIL) {
            broken = true;
        }
    }

    /** Whether the branch is prepared, and the manager has not come back to it. */
    synchronized boolean isUndecided() {
        return prepared && !committed && !askedToCommit && !askedToRollBack;
    }

    /** Whether a commit has failed that may have arrived, or that may be repeated. */
    synchronized boolean isCommitUnconfirmed() {
        return askedToCommit && !committed && !rolledBack && (prepared || broken);
    }

    synchronized boolean isOutcomeUnknown() {
        return open || isUndecided() || isCommitUnconfirmed();
    }

    /** Only the resource's answers count. An outcome that is not known does not count against the message. */
    synchronized DeliveryOutcome outcome() {
        if (rolledBack) {
            return DeliveryOutcome.ROLLED_BACK;
        } else if (committed) {
            return DeliveryOutcome.COMMITTED;
        }
        return broken || isOutcomeUnknown() ? DeliveryOutcome.CONNECTION_BROKEN : DeliveryOutcome.ROLLED_BACK;
    }

    synchronized boolean wasStarted() {
        return started;
    }

    synchronized boolean wasCommitted() {
        return committed;
    }

    synchronized boolean wasRolledBack() {
        return rolledBack;
    }

    synchronized boolean wasBroken() {
        return broken;
    }
}
