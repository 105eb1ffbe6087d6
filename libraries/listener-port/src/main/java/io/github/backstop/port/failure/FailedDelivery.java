// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import io.github.backstop.common.privacy.Privacy;
import java.time.Instant;
import java.util.Optional;

/**
 * A delivery that counted as failed: what the operator asks for first.
 *
 * @param rejection what the bean asked for, if it did
 */
public record FailedDelivery(String messageId, int deliveryCount, FailureCause cause, Instant at,
                             Optional<Rejection> rejection, Fingerprint fingerprint) {

    public FailedDelivery(String messageId, int deliveryCount, FailureCause cause, Instant at,
                          Optional<Rejection> rejection) {
        this(messageId, deliveryCount, cause, at, rejection, Fingerprint.NONE);
    }

    public FailedDelivery(String messageId, int deliveryCount, FailureCause cause, Instant at) {
        this(messageId, deliveryCount, cause, at, Optional.empty());
    }

    /** As {@code cause} the bean's own words. */
    public static FailedDelivery rejected(String messageId, int deliveryCount, Rejection rejection, Instant at) {
        return new FailedDelivery(messageId, deliveryCount, rejection.cause(), at, Optional.of(rejection));
    }

    public FailedDelivery withFingerprint(Fingerprint value) {
        return new FailedDelivery(messageId, deliveryCount, cause, at, rejection, value);
    }

    /** Returns this failure without the texts of its exceptions and its bean. */
    public FailedDelivery withoutTexts() {
        return new FailedDelivery(messageId, deliveryCount, cause.withoutTexts(), at,
                rejection.map(asked -> new Rejection(asked.queue(), Privacy.HIDDEN)), fingerprint);
    }

    /** Returns a key that differs between messages which share an id. */
    public String key() {
        return fingerprint.key(messageId);
    }
}
