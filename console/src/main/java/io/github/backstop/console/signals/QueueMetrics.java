// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.QueueSignal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Queue depths and ages. Each port has its own series, and each queue has one more that can be summed. */
final class QueueMetrics {

    private record Use(String port, QueueSignal queue) {

        boolean isInput() {
            return queue.place().equals("INPUT");
        }

        boolean hasAge() {
            return queue.oldest() != null || queue.depth() == 0;
        }

        /** An adapter that does not name the queue manager gives no evidence that two queues are the same. */
        List<String> identity() {
            return List.of(queue.queueManagerId().isEmpty() ? port : queue.queueManagerId(), queue.baseQueue());
        }

        Map<String, String> labels() {
            Map<String, String> labels = new LinkedHashMap<>();
            labels.put("port", port);
            labels.put("place", queue.place().toLowerCase(Locale.ROOT));
            labels.put("queue", queue.queue());
            if (!queue.queueManager().isEmpty()) {
                labels.put("queue_manager", queue.queueManager());
            }
            return labels;
        }
    }

    private final OpenMetrics metrics;
    private final List<Use> uses;
    private final Instant now;

    QueueMetrics(OpenMetrics metrics, List<PortSignals> ports, Instant now) {
        this.metrics = metrics;
        this.now = now;
        // the first use lends its labels, so the order must not depend on the ports' states
        uses = ports.stream().flatMap(port -> port.queues().stream().map(queue -> new Use(port.view().name(), queue)))
                .sorted(Comparator.comparing((Use use) -> use.queue().place()).thenComparing(Use::port)).toList();
    }

    void write() {
        List<Use> failed = uses.stream().filter(use -> !use.isInput()).toList();
        List<Use> inputs = uses.stream().filter(Use::isInput).toList();
        write("backstop_queue_depth_messages", "backstop_queue_oldest_message_age_seconds",
                "a port's backout or dead-letter queue", failed, failed);
        write("backstop_distinct_queue_depth_messages", "backstop_distinct_queue_oldest_message_age_seconds",
                "a backout or dead-letter queue, however many ports share it", distinct(failed), failed);
        write("backstop_input_queue_depth_messages", "backstop_input_queue_oldest_message_age_seconds",
                "an input queue", distinct(inputs), inputs);
        metrics.gauge("backstop_input_queue_capacity_messages", "messages", "MAXDEPTH of an input queue on IBM MQ.");
        distinct(inputs).stream().filter(use -> use.queue().capacity() >= 0)
                .forEach(use -> metrics.sample(use.labels(), use.queue().capacity()));
        metrics.gauge("backstop_queue_first_expiry_timestamp_seconds", "seconds",
                "The earliest expiry seen on a port's backout or dead-letter queue.");
        failed.forEach(use -> use.queue().firstExpiry()
                .ifPresent(time -> metrics.sample(use.labels(), time.getEpochSecond())));
        metrics.gauge("backstop_port_queue", "", "1 for each watched queue that the port uses, shared or not.");
        uses.forEach(use -> metrics.sample(use.labels(), 1));
    }

    /** The first use of each queue. */
    private static Collection<Use> distinct(List<Use> all) {
        return all.stream().collect(Collectors.toMap(Use::identity, use -> use, (first, later) -> first,
                LinkedHashMap::new)).values();
    }

    /** A port that may not browse its queue gets the age from one of {@code all} that shares the queue and may. */
    private void write(String depthName, String ageName, String kind, Collection<Use> written, List<Use> all) {
        metrics.gauge(depthName, "messages", "Depth of " + kind + ", at the last poll.");
        written.forEach(use -> metrics.sample(use.labels(), use.queue().depth()));
        metrics.gauge(ageName, "seconds", "Age of the oldest message seen on " + kind
                + "; 0 if it is empty. Absent without browse authority.");
        Map<List<String>, Use> browsed = all.stream().filter(Use::hasAge)
                .collect(Collectors.toMap(Use::identity, use -> use, (first, later) -> first));
        for (Use use : written) {
            Use source = use.hasAge() ? use : browsed.get(use.identity());
            if (source != null) {
                metrics.sample(use.labels(), age(source.queue()));
            }
        }
    }

    private long age(QueueSignal queue) {
        return queue.oldest() == null ? 0 : Math.max(0, Duration.between(queue.oldest(), now).toSeconds());
    }
}
