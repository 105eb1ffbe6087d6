// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.text.Refusals;
import io.github.backstop.fleet.queues.Action;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The queues to which one run of a job sends nothing more, because each refused put raises a message's BackoutCount.
 * Only the job's thread uses it.
 */
final class RefusingTargets {
    private final JobDefinition job;
    private final Map<String, String> reasons = new HashMap<>();
    /** Those that had messages to come at the first refusal, and have not refused. Null until then. */
    private Set<String> open;

    RefusingTargets(JobDefinition job) {
        this.job = job;
    }

    /** Returns why the item's target has refused an earlier message. */
    Optional<String> reason(JobItem item) {
        return Optional.ofNullable(reasons.get(item.target()));
    }

    /**
     * A trash queue must take whatever its port's queues hold, so there even a message's size is its fault. So it is in
     * the move of a queue by its name, whose messages must keep their order.
     */
    boolean isTargetsFault(JobItem item, String refusal) {
        boolean takesAll = job.keepsMessages() || (job.action() == Action.MOVE && !item.isFromIndex());
        return !job.dryRun() && Refusals.comesFrom(refusal, item.target())
                && (takesAll || !Refusals.concernsOneMessage(refusal));
    }

    /** Gives up the item's target, and returns whether the job has messages for another. */
    boolean giveUp(JobItem item, String refusal, Supplier<Set<String>> laterTargets) {
        reasons.put(item.target(), refusal);
        if (open == null) {
            open = new HashSet<>(laterTargets.get());
        }
        open.remove(item.target());
        return !open.isEmpty();
    }
}
