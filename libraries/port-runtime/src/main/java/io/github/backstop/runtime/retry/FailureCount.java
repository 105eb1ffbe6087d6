// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import java.util.Optional;

/**
 * A message's failures as outage detection counts them.
 *
 * @param failures      the failures that count towards the limits
 * @param providerCount the delivery count that the message had at its last failure; 0 after a put-back
 * @param own           whether {@code failures} replaces the provider's count, after an outage or a put-back
 * @param failsAlone    the cause of a failure after which other messages succeeded; null if there is none
 * @param strikes       how often it failed in a trial right after another message had succeeded
 * @param retry         present once it has failed on a port with {@code retryFor}
 */
public record FailureCount(int failures, int providerCount, boolean own, String failsAlone, int strikes,
        Optional<Retry> retry) {

    static final FailureCount NONE = new FailureCount(0, 0, false, null, 0, Optional.empty());

    public FailureCount failed(int count, int byProvider) {
        return new FailureCount(count, byProvider, own, failsAlone, strikes, retry);
    }

    public FailureCount recounted(int count) {
        return new FailureCount(count, providerCount, true, failsAlone, strikes, retry);
    }

    public FailureCount withoutClock() {
        return new FailureCount(failures, providerCount, own, failsAlone, strikes, Optional.empty());
    }

    /** Returns whether it has been put back since its last failure. */
    public boolean wasPutBack() {
        return own && providerCount == 0;
    }

    FailureCount withoutTexts() {
        return retry.map(Retry::withoutTexts).map(this::retrying).orElse(this);
    }

    FailureCount putBack() {
        return new FailureCount(failures, 0, true, failsAlone, strikes, retry);
    }

    FailureCount failingAlone(String cause) {
        return new FailureCount(failures, providerCount, own, cause, strikes, retry);
    }

    FailureCount struck() {
        return new FailureCount(failures, providerCount, own, failsAlone, strikes + 1, retry);
    }

    FailureCount retrying(Retry next) {
        return new FailureCount(failures, providerCount, own, failsAlone, strikes, Optional.of(next));
    }
}
