// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.Fingerprint;

/** Names a message across its deliveries. The id alone does not, because IBM MQ lets senders repeat it. */
public record MessageKey(String id, Fingerprint fingerprint) {
    public static MessageKey of(FailedDelivery failure) {
        return new MessageKey(failure.messageId(), failure.fingerprint());
    }

    /** Reverses {@link #text} for an id without a slash, such as IBM MQ's. */
    static MessageKey parse(String text) {
        String[] parts = text.split("/", 2);
        return new MessageKey(parts[0], parts.length == 1 ? Fingerprint.NONE : new Fingerprint(parts[1]));
    }

    /** Returns the form that {@link FailedDelivery#key} has. */
    public String text() {
        return fingerprint.key(id);
    }
}
