// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import java.time.Instant;

/**
 * The outcome of a branch that its queue manager has not confirmed yet.
 *
 * @param qmid    identifies the queue manager that holds the branch
 * @param address describes how it was reached, without credentials
 * @param owner   the port or connection factory that did the work
 */
record Decision(BranchId branch, Outcome outcome, String qmid, String address, String owner, Instant since) {
    enum Outcome { COMMIT, ROLLBACK }
}
