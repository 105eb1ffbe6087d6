// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.journal;

import io.github.backstop.port.failure.Fingerprint;

/**
 * The delivery of a message that may have failed before. The journal keeps its commit only if it has such a failure.
 *
 * @param queue         from which it was delivered, or the topic; empty if that is not known
 * @param deliveryCount 1 after a resend or a put-back
 * @param copy          whether the message says that it has taken another's place, so that no filter knows its id
 */
public record RepeatedDelivery(String messageId, String queue, Fingerprint fingerprint, int deliveryCount,
        boolean copy) {
}
