// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.journal.OperatorAction;
import java.util.List;
import java.util.Map;

/**
 * What a job records in one step: what has happened since the last one, and what it is about to do.
 *
 * @param revision grows with each checkpoint of one run
 * @param outcomes by item number
 * @param described the coming items whose descriptors a delete has read; once they are moved, only the job has these
 */
record Checkpoint(long revision, JobPosition position, Map<Integer, JobItem.Outcome> outcomes,
        List<OperatorAction> audit, List<OperatorAction> announced, List<JobItem> described) {
}
