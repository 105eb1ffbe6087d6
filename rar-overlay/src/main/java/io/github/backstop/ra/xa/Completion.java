// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.platform.recovery.PartialCommits;
import io.github.backstop.ra.xa.Decision.Outcome;
import java.time.Duration;
import java.time.Instant;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/** Carries out one decision on a working connection. */
final class Completion {
    /** A prepare whose connection broke may still be on its way, or waiting for the queue manager's disk. */
    private static final Duration LATE_PREPARE = Duration.ofSeconds(5);

    private Completion() { }

    /** Returns whether the branch is over. */
    static boolean attempt(Decision decision, XAResource resource) throws XAException {
        boolean commit = decision.outcome() == Outcome.COMMIT;
        try {
            if (commit) {
                resource.commit(decision.branch(), false);
            } else {
                resource.rollback(decision.branch());
            }
        } catch (XAException e) {
            if (e.errorCode == XAException.XAER_NOTA && !BranchId.preparedAt(resource).contains(decision.branch())) {
                return commit || !decision.prepared()
                        || Duration.between(decision.since(), Instant.now()).abs().compareTo(LATE_PREPARE) > 0;
            }
            if (!XaErrors.isRolledBack(e) && !XaErrors.isHeuristic(e)) {
                throw e;
            }
            reportIfContradicted(decision, e);
            if (XaErrors.isHeuristic(e)) {
                resource.forget(decision.branch());
            }
        }
        return true;
    }

    /** Takes the queue manager's final answer to the commit or rollback of a branch. */
    static void reportIfContradicted(Decision decision, XAException answer) {
        if (answer.errorCode == XAException.XAER_NOTA) {
            return; // an earlier call may have ended it as decided
        }
        boolean agrees = decision.outcome() == Outcome.COMMIT ? answer.errorCode == XAException.XA_HEURCOM
                : answer.errorCode == XAException.XA_HEURRB || XaErrors.isRolledBack(answer);
        if (!agrees) {
            PartialCommits.count(PartialCommits.QUEUE_MANAGER_CONFLICT);
            XaMessage.HEURISTIC.log(decision.owner(), decision.branch(), decision.outcome(), decision.address(),
                    XaErrors.describe(answer));
        }
    }
}
