// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.overlay;

import io.github.backstop.port.policy.DeliveryOutcome;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;

/** What the transaction manager did with the message's branch. A rollback may come from its timer's thread. */
abstract class TransactionTrace {
    // guarded by this
    private boolean started;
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
        committed = false;
        rolledBack = false;
        broken = false;
        prepared = false;
        failed = false;
        askedToCommit = false;
        askedToRollBack = false;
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
        rolledBack = true;
    }

    synchronized void broken() {
        broken = true;
    }

    synchronized void failed(XAException e) {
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

    /** Only a commit that was seen counts as one. An outcome that is not known does not count against the message. */
    synchronized DeliveryOutcome outcome() {
        if (rolledBack) {
            return DeliveryOutcome.ROLLED_BACK;
        } else if (committed) {
            return DeliveryOutcome.COMMITTED;
        }
        return broken || isUndecided() || isCommitUnconfirmed() ? DeliveryOutcome.CONNECTION_BROKEN
                : DeliveryOutcome.ROLLED_BACK;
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
