// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.failure.Source;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The messages that agree in everything that counts and groups depend on.
 *
 * @param possiblePorts those that read one of the known origins; empty if the origin could be any
 */
public record Bucket(String queueKey, String queue, boolean deadLetter, String port,
        Optional<Set<String>> possiblePorts, Cause cause) {
    /** A bucket's size and its ends. */
    public record Totals(Bucket bucket, long count, Instant oldest, FailedMessage newest, Instant firstFailure,
            Optional<Instant> firstExpiry) {
    }

    static Bucket of(IndexedMessage row) {
        FailedMessage message = row.message();
        return new Bucket(row.queueKey(), message.queue(), message.deadLetter(), message.port(), possiblePorts(row),
                message.cause());
    }

    private static Optional<Set<String>> possiblePorts(IndexedMessage row) {
        if (!row.message().origin().isEmpty()) {
            return Optional.of(Set.of(row.message().port()));
        }
        if (row.origins().isEmpty() || row.origins().stream().anyMatch(Source::isUnresolved)) {
            return Optional.empty();
        }
        return Optional.of(row.origins().stream().map(Source::port).collect(Collectors.toUnmodifiableSet()));
    }

    public boolean mayBeOf(String candidate) {
        return possiblePorts.map(ports -> ports.contains(candidate)).orElse(true);
    }
}
