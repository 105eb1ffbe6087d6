// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What a job would do.
 *
 * @param targets     message count by target queue
 * @param needsTarget messages for which the request must name a target before the job can start
 * @param candidates  input queues to offer as that target
 * @param asOf        for {@link Selection.Matching}
 */
public record JobPlan(int count, Map<String, Integer> targets, int needsTarget, List<String> candidates, Instant asOf) {
}
