// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import io.github.backstop.port.policy.FailedDelivery;
import io.github.backstop.port.policy.Fingerprint;

/** Names a message across its deliveries. The id alone does not, because IBM MQ lets senders repeat it. */
public record MessageKey(String id, Fingerprint fingerprint) {
    public static MessageKey of(FailedDelivery failure) {
        return new MessageKey(failure.messageId(), failure.fingerprint());
    }

    /** Returns the form that {@link FailedDelivery#key} has. */
    public String text() {
        return fingerprint.key(id);
    }
}
