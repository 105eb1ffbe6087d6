// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.console.text.Wording.parameter;

import io.github.backstop.console.text.InvalidRequestException;

/**
 * Messages of any queue, read with a port's authority.
 *
 * @param messageId empty for all
 * @param most      0 for all
 */
public record QueueRange(String port, String queue, String messageId, int most) {
    public QueueRange {
        if (queue.isBlank()) {
            throw new IllegalArgumentException("A queue is required.");
        }
        if (most < 0) {
            throw new InvalidRequestException("%s must be 0 or more.", parameter("most"));
        }
        if (most > 1 && !messageId.isEmpty()) {
            throw new InvalidRequestException("%s has no effect with a message id.", parameter("most"));
        }
    }
}
