// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.port.internal.cause.Cause;
import java.time.Instant;
import java.util.Optional;

/** The messages that agree in everything that counts and groups depend on. */
public record Bucket(String queueKey, String queue, boolean deadLetter, String port, Cause cause) {
    /** A bucket's size and its ends. */
    public record Totals(Bucket bucket, long count, Instant oldest, FailedMessage newest, Instant firstFailure,
            Optional<Instant> firstExpiry) {
    }

    static Bucket of(IndexedMessage row) {
        FailedMessage message = row.message();
        return new Bucket(row.queueKey(), message.queue(), message.deadLetter(), message.port(), message.cause());
    }
}
