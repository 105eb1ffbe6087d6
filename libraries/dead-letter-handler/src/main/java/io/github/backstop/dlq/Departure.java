// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import java.time.Instant;

/**
 * A message has been taken off its queue.
 *
 * @param began  is before the commit, and so before whatever the message meets at its target
 * @param text   says where it went, such as "deleted from BOQ"
 * @param target the local queue that has it now; empty if there is none, or if the queue manager has chosen it
 */
public record Departure(String messageId, Instant began, String text, String target) {
}
