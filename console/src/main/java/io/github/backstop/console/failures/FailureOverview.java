// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Counts by port and by queue. Each message is counted for one queue, and for at most one port. */
public record FailureOverview(Map<String, PortCounts> ports, List<QueueCounts> queues, Freshness freshness) {
    /**
     * The failed messages of a port. A port whose queues have not been read has no entry.
     *
     * @param unattributed messages on its backout queue whose origin is unknown, and may be its queue
     */
    public record PortCounts(long backedOut, long deadLettered, long unattributed, Optional<Instant> oldest) {
    }

    /** A backout or dead-letter queue, and the ports that use it. */
    public record QueueCounts(String queueManager, String queue, boolean deadLetter, long count, List<String> ports) {
    }

    /** Returns what these ports alone would count, with no queue's name. */
    public FailureOverview only(Predicate<String> wanted, List<String> warnings) {
        Map<String, PortCounts> own = new TreeMap<>(ports);
        own.keySet().removeIf(wanted.negate());
        List<String> names = List.copyOf(own.keySet());
        return new FailureOverview(own, List.of(
                new QueueCounts("", "", false, own.values().stream().mapToLong(PortCounts::backedOut).sum(), names),
                new QueueCounts("", "", true, own.values().stream().mapToLong(PortCounts::deadLettered).sum(), names)),
                new Freshness(freshness.checkedAt(), freshness.indexing(), warnings));
    }

    public long total() {
        return queues.stream().mapToLong(QueueCounts::count).sum();
    }
}
