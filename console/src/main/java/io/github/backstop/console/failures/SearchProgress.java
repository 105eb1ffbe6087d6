// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

/**
 * How far a search has read.
 *
 * @param problem why it failed, or what it left out
 */
public record SearchProgress(String id, JobState state, long scanned, long total, String problem) {
}
