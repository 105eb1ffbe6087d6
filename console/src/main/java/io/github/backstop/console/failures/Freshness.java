// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How far an answer can be trusted.
 *
 * @param checkedAt when the least recently checked queue was compared with the index; empty before the first time
 * @param indexing  whether a queue is still being read, so that counts may be too low
 * @param warnings  sentences to show: unreadable queues, an unavailable journal, limits of a wrapped adapter
 */
public record Freshness(Optional<Instant> checkedAt, boolean indexing, List<String> warnings) {
}
