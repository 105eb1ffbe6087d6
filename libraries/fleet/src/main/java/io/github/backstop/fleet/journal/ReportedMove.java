// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.time.Instant;

/**
 * An operator has taken a message off a queue without a server, and says so afterwards.
 *
 * @param message with the id that it had on that queue
 * @param began   a time just before the move
 * @param text    says where it went
 * @param target  the queue that has it now, or empty
 */
public record ReportedMove(MessageKey message, Instant began, String text, String target) {
}
