// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import io.github.backstop.console.ports.PortSignals;
import io.github.backstop.console.ports.QueueSignal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Queue depths and ages. A queue that several ports share has one series, so that sums are right. */
final class QueueMetrics {

    private record Use(String port, QueueSignal queue) {

        boolean isInput() {
            return queue.place().equals("INPUT");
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
        write("backstop_queue_depth_messages", "backstop_queue_oldest_message_age_seconds",
                "a backout or dead-letter queue", use -> !use.isInput());
        write("backstop_input_queue_depth_messages", "backstop_input_queue_oldest_message_age_seconds",
                "an input queue", Use::isInput);
        metrics.gauge("backstop_port_queue", "", "1 for each watched queue that the port uses, shared or not.");
        uses.forEach(use -> metrics.sample(use.labels(), 1));
    }

    private void write(String depthName, String ageName, String kind, Predicate<Use> wanted) {
        Collection<List<Use>> queues = uses.stream().filter(wanted)
                .collect(Collectors.groupingBy(Use::identity, LinkedHashMap::new, Collectors.toList())).values();
        metrics.gauge(depthName, "messages", "Depth of " + kind + " at the last poll.");
        queues.forEach(same -> metrics.sample(same.get(0).labels(), same.get(0).queue().depth()));
        metrics.gauge(ageName, "seconds", "Age of the oldest message seen on " + kind
                + "; 0 if it is empty. Absent without browse authority.");
        queues.forEach(same -> same.stream().map(Use::queue)
                .filter(queue -> queue.oldest() != null || queue.depth() == 0).findFirst()
                .ifPresent(queue -> metrics.sample(same.get(0).labels(), age(queue))));
    }

    private long age(QueueSignal queue) {
        return queue.oldest() == null ? 0 : Math.max(0, Duration.between(queue.oldest(), now).toSeconds());
    }
}
