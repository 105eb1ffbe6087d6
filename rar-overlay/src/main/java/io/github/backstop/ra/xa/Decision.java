// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import java.time.Instant;

/**
 * The outcome of a branch that its queue manager has not confirmed yet.
 *
 * @param qmid     identifies the queue manager that holds the branch
 * @param address  describes how it was reached, without credentials
 * @param owner    the port or connection factory that did the work
 * @param prepared false if no prepare was sent, so that the branch ends with its queue manager at the latest
 */
record Decision(BranchId branch, Outcome outcome, String qmid, String address, String owner, Instant since,
                boolean prepared) {
    enum Outcome { COMMIT, ROLLBACK }

    Decision(BranchId branch, Outcome outcome, String qmid, String address, String owner, Instant since) {
        this(branch, outcome, qmid, address, owner, since, true);
    }

    Decision unprepared() {
        return new Decision(branch, outcome, qmid, address, owner, since, false);
    }
}
