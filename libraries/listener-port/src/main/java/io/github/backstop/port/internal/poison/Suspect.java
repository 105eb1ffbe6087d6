// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import io.github.backstop.port.policy.FailedDelivery;
import java.time.Instant;

/**
 * A failed message that may be good.
 *
 * @param known whether its exception is one of an outage
 * @param cause the exception's class, which tells failures of one kind from others
 * @param nanos when it failed, by {@link System#nanoTime}
 */
public record Suspect(MessageKey message, boolean known, String cause, long nanos, Instant at) {
    public static Suspect of(FailedDelivery failure, Blame cause, long nanos) {
        return new Suspect(MessageKey.of(failure), cause == Blame.ENVIRONMENT,
                cause + " " + failure.cause().exceptionClass(), nanos, failure.at());
    }
}
