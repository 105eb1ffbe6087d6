// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.verdict.Blame;
import java.time.Instant;

/**
 * A failed message that may be good.
 *
 * @param hint          whose fault it is, judged by the exception alone
 * @param providerCount its backout count after the failure
 * @param serial        the number of the latest delivery that had begun when it failed
 * @param group         the cause under which operators see it while it waits for a retry
 */
public record Suspect(MessageKey message, Blame hint, String exceptionClass, int providerCount, long serial,
        Instant at, Cause group, MessageFault fault) {

    public Suspect(MessageKey message, Blame hint, String exceptionClass, int providerCount, long serial, Instant at) {
        this(message, hint, exceptionClass, providerCount, serial, at, Cause.UNKNOWN, MessageFault.NONE);
    }

    public static Suspect of(FailedDelivery failure, Blame hint, int providerCount, long serial) {
        return new Suspect(MessageKey.of(failure), hint, failure.cause().exceptionClass(), providerCount, serial,
                failure.at());
    }

    public Suspect in(Cause other) {
        return new Suspect(message, hint, exceptionClass, providerCount, serial, at, other, fault);
    }

    public Suspect with(MessageFault other) {
        return new Suspect(message, hint, exceptionClass, providerCount, serial, at, group, other);
    }

    /** Returns whether its exception is one of an outage. */
    public boolean known() {
        return hint == Blame.ENVIRONMENT;
    }

    /** Returns a key that is equal for failures of the same kind. */
    String cause() {
        return hint + " " + exceptionClass;
    }
}
