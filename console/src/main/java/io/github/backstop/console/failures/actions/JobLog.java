// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import java.util.List;
import java.util.Set;

/** Where one run of a job finds its items and records its progress. Calls may throw JournalUnavailableException. */
interface JobLog {

    /** Returns the next items; none at the end. */
    List<JobItem> items(int from, int most);

    /** Returns the items that an earlier run resent, and did not follow to their end. */
    List<JobItem> unsettled(int most);

    /** Returns the queues to which the items from this number on are to go. */
    Set<String> targets(int from);

    /** Returns false if the job may have gone to another server, or been cancelled, without this run's knowing. */
    boolean isConfirmed();

    /** Returns whether {@link #isConfirmed} has ever been false. */
    boolean hasLapsed();

    /** Returns false if the job now belongs to another run. It is safe to repeat. */
    boolean save(Checkpoint checkpoint);

    /** Returns whether the job outlives this server. */
    boolean isStored();
}
