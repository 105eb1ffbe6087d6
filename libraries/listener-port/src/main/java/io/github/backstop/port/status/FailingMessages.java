// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The messages that keep failing while their port delivers others.
 *
 * @param firstMove the earliest move of any message that is retried
 */
public record FailingMessages(long count, Optional<Instant> firstMove) {
    public static final FailingMessages NONE = new FailingMessages(0, Optional.empty());

    /** With the default delays, a message is retried 63 s after its first failure, which outlasts a minute's fault. */
    private static final Duration PASSING = Duration.ofSeconds(70);
    /** How a notification writes a time. */
    public static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter SECOND =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** @param firstMove ISO-8601, or empty */
    public static FailingMessages of(long count, String firstMove) {
        return new FailingMessages(count, firstMove.isEmpty() ? Optional.empty()
                : Optional.of(Instant.parse(firstMove)));
    }

    /** Returns from when on a message keeps failing: after a chance to pass, and well before its move. */
    public static Duration after(Duration firstDelay, Duration retryFor) {
        return Collections.min(List.of(retryFor.dividedBy(2),
                Collections.max(List.of(PASSING, firstDelay.multipliedBy(2)))));
    }

    /** Shortens the result of {@link #after} for a message whose retry has failed, as it has had its chance. */
    public static Duration afterRetry(Duration after) {
        return after.compareTo(PASSING) < 0 ? after : PASSING;
    }

    /** Takes the larger count, because the same message can fail on each server. */
    public FailingMessages and(FailingMessages other) {
        return new FailingMessages(Math.max(count, other.count),
                Stream.concat(firstMove.stream(), other.firstMove.stream()).min(Instant::compareTo));
    }

    /** Returns ISO-8601, or an empty string. */
    public String firstMoveTime() {
        return firstMove.map(Instant::toString).orElse("");
    }

    /** Says how many there are and when the first is moved; empty if there are none. */
    public String text() {
        return count == 0 ? "" : String.format(Locale.ENGLISH, "%,d %s failing%s", count,
                count == 1 ? "message keeps" : "messages keep", moveClause());
    }

    /** Returns the end of a sentence, or an empty string. */
    public String moveClause() {
        return firstMove.map(time -> ". The earliest move is at " + SECOND.format(time)).orElse("");
    }
}
