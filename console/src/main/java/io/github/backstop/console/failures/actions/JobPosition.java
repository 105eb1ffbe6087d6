// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.JobState;
import java.time.Instant;
import java.util.Optional;

/**
 * How far a job has come.
 *
 * @param inDoubt        not found after an earlier run had announced them
 * @param lastRefusal    where and why; unlike the note, it outlasts a resume
 * @param next           the first item without an outcome
 * @param announcedUntil the items from {@code next} up to this one are in the audit, and may have been touched
 * @param seen           the messages that a redrive has looked at, whether they match or not
 */
record JobPosition(JobState state, int done, int gone, int refused, int inDoubt, int processed, int failedAgain,
        String note, String lastRefusal, Optional<Instant> ended, Optional<Instant> keptUntil, int next,
        int announcedUntil, int seen) {

    static JobPosition start(int seen) {
        return new JobPosition(JobState.RUNNING, 0, 0, 0, 0, 0, 0, "", "", Optional.empty(), Optional.empty(), 0, 0,
                seen);
    }

    int handled() {
        return done + gone + refused + inDoubt;
    }

    /** Adds the announced messages without an outcome, as for a run that has ended. */
    int allInDoubt() {
        return inDoubt + Math.max(0, announcedUntil - handled());
    }

    /** Returns the most that it can have moved. */
    int mayHaveMoved() {
        return done + allInDoubt();
    }
}
