// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.corpus;

import java.time.Instant;

/**
 * What an order's descriptor says.
 *
 * @param owner         the queue that it is sent to
 * @param messageId     {@code ID:} and 48 hexadecimal digits
 * @param correlationId the same, or a text; empty for none
 */
public record Envelope(String owner, String messageId, Instant putTime, int priority, String correlationId) {
}
