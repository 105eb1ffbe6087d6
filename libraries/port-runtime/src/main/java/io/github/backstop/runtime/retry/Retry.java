// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.common.privacy.ViewerLimit;
import io.github.backstop.port.failure.Variant;
import io.github.backstop.port.verdict.Blame;
import java.time.Duration;
import java.time.Instant;

/**
 * A message that waits for a retry.
 *
 * @param since      its first failure on this port
 * @param last       its latest failure
 * @param cause      of that failure
 * @param tries      all its failures here, whether they count or not; 0 if it is inherited
 * @param failedFor  how long it has failed, as counted towards {@code retryFor}
 * @param lastMillis the time of its latest failure on a monotonic clock
 * @param period     how often the clocks had been stopped before that failure
 */
public record Retry(Instant since, Suspect last, String cause, int tries, Duration failedFor, long lastMillis,
        long period) {

    /** Describes a message that the port has just found backed out, and has not seen fail. */
    static Retry inherited(MessageKey message, int backoutCount, Instant now, long millis) {
        return new Retry(now, new Suspect(message, Blame.UNKNOWN, "inherited", backoutCount, 0, now),
                "inherited: it was backed out before this start, on another server or by a lost connection", 0,
                Duration.ZERO, millis, -1);
    }

    public Retry withFailedFor(Duration time) {
        return new Retry(since, last, cause, tries, time, lastMillis, period);
    }

    Retry withoutTexts() {
        Variant variant = last.group().variant();
        Suspect erased = last.in(last.group().with(new Variant(variant.sqlState(), variant.errorCode(), "")));
        return new Retry(since, erased, ViewerLimit.classesAndFrames(cause), tries, failedFor, lastMillis, period);
    }

    public MessageKey message() {
        return last.message();
    }
}
