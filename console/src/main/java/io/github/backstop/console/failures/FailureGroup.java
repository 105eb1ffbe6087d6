// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.time.Instant;
import java.util.List;

/**
 * The failed messages with one cause.
 *
 * @param example the exception message of the newest
 */
public record FailureGroup(String id, Cause cause, long count, Instant oldest, Instant newest, String example,
        List<String> ports, List<String> queues) {
}
