// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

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
            throw new IllegalArgumentException("most must be 0 or more.");
        }
        if (most > 1 && !messageId.isEmpty()) {
            throw new IllegalArgumentException("most has no effect with a message id.");
        }
    }
}
