// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.journal;

import io.github.backstop.port.failure.Fingerprint;

/**
 * The delivery of a message that may have failed before. The journal keeps its commit only if it has such a failure.
 *
 * @param deliveryCount 1 after a resend or a put-back
 */
public record RepeatedDelivery(String messageId, Fingerprint fingerprint, int deliveryCount) {
}
