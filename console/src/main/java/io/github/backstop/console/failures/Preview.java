// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.time.Instant;
import java.util.List;

/**
 * The messages that an operator is asked to confirm.
 *
 * @param code    confirms exactly these messages, on any server
 * @param ports   where they failed; an empty name stands for messages of no known port
 * @param queues  where they are
 * @param first   as a list shows them
 * @param asOf    for {@link Selection.Matching}
 * @param leftOut what the conditions may also mean, and the selection lacks; usually empty
 */
public record Preview(int count, String code, List<String> ports, List<String> queues, List<FailedMessage> first,
        Instant asOf, String leftOut) {
}
