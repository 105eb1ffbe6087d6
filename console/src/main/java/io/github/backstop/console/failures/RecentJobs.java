// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.util.List;

/**
 * The running and recent jobs, newest first.
 *
 * @param problem why jobs may be missing; empty if the list is complete
 */
public record RecentJobs(List<JobStatus> jobs, String problem) {
}
