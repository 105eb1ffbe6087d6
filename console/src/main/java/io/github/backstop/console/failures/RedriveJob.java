// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

/** A redrive, with the number of messages that were looked at to select its own. */
public record RedriveJob(JobStatus job, int seen) {
}
