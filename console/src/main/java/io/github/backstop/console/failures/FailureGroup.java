// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.port.failure.Cause;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The failed messages with one cause.
 *
 * @param example  the exception message of the newest
 * @param variants how many variants of the cause it holds
 */
public record FailureGroup(String id, Cause cause, long count, Instant oldest, Instant newest, String example,
        List<String> ports, List<String> queues, int variants, Instant firstFailure, Optional<Instant> firstExpiry) {
}
