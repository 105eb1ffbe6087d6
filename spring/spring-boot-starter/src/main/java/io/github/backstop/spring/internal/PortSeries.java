// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenQueueSample;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.status.FailingMessages;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The ports' present figures, under the names and labels of the console's metrics. */
final class PortSeries {

    /** One time series. */
    record Series(String name, boolean counter, Tags tags) { }

    private final Map<Series, Long> values = new HashMap<>();
    private final Set<List<String>> queuesSeen = new HashSet<>();

    private PortSeries() { }

    /** @param ports by name, because the first one that uses a queue lends that queue its label */
    static Map<Series, Long> of(List<ListenerPortMXBean> ports) {
        PortSeries all = new PortSeries();
        for (ListenerPortMXBean port : ports) {
            Tags tags = Tags.of("port", port.getName());
            all.counters(port, tags);
            all.state(port, tags);
            port.getWatchedQueues().forEach(queue -> all.queue(queue, tags));
        }
        return all.values;
    }

    private void counters(ListenerPortMXBean port, Tags tags) {
        counter("port.deliveries", tags, port.getDelivered());
        counter("port.commits", tags, port.getCommitted());
        counter("port.rollbacks", tags, port.getRolledBack());
        counter("port.outages", tags, port.getOutages());
        port.getFailuresByCause().forEach((cause, n) -> counter("port.failures", tags.and("exception", cause), n));
        port.getDispositions().forEach((to, n) -> counter("port.moved.messages", tags.and("disposition", low(to)), n));
        port.getStops().forEach((by, n) -> counter("port.stops", tags.and("stopped_by", low(by)), n));
    }

    private void state(ListenerPortMXBean port, Tags tags) {
        String state = port.getState();
        for (PortState.Kind kind : PortState.Kind.values()) {
            gauge("port.state", tags.and("backstop_port_state", low(kind.name())), kind.name().equals(state) ? 1 : 0);
        }
        String stoppedBy = port.getStoppedBy();
        if (!stoppedBy.isEmpty() && !port.isStarting()) {
            gauge("port.stopped", tags.and("stopped_by", low(stoppedBy)), 1);
        }
        gauge("port.active.deliveries", tags, port.getActiveSessions());
        gauge("port.stalled", tags, port.isStalled() ? 1 : 0);
        gauge("port.standby", tags, port.isStandby() ? 1 : 0);
        gauge("port.paused", tags, port.isPaused() ? 1 : 0);
        String nextAttempt = port.getNextAttempt();
        if (!nextAttempt.isEmpty()) {
            gauge("port.next.attempt.timestamp.seconds", tags, Instant.parse(nextAttempt).getEpochSecond());
        }
        gauge("port.condition", tags.and("condition", low(port.getCondition())), 1);
        FailingMessages failing = FailingMessages.of(port.getFailingCount(), port.getFirstMove());
        gauge("port.failing.messages", tags, failing.count());
        failing.firstMove().ifPresent(time -> gauge("port.first.move.timestamp.seconds", tags, time.getEpochSecond()));
        gauge("port.waiting.messages", tags, port.getWaitingCount());
        port.getWaitingCauses().forEach((cause, n) -> gauge("port.waiting.causes", tags.and("exception", cause), n));
    }

    private void queue(OpenQueueSample queue, Tags ofPort) {
        Tags tags = ofPort.and("place", low(queue.getPlace()), "queue", queue.getQueue(),
                "queue_manager", queue.getQueueManager());
        boolean input = queue.getPlace().equals("INPUT");
        gauge("port.queue", tags, 1);
        if (!input) {
            depthAndAge("queue", tags, queue);
            if (!queue.getFirstExpiry().isEmpty()) {
                gauge("queue.first.expiry.timestamp.seconds", tags,
                        Instant.parse(queue.getFirstExpiry()).getEpochSecond());
            }
        }
        if (queuesSeen.add(List.of(String.valueOf(input), queue.getQueueManagerId(), queue.getBaseQueue()))) {
            depthAndAge(input ? "input.queue" : "distinct.queue", tags, queue);
            if (input && queue.getCapacity() >= 0) {
                gauge("input.queue.capacity.messages", tags, queue.getCapacity());
            }
        }
    }

    private void depthAndAge(String kind, Tags tags, OpenQueueSample queue) {
        gauge(kind + ".depth.messages", tags, queue.getDepth());
        String oldest = queue.getOldestPutTime();
        if (!oldest.isEmpty() || queue.getDepth() == 0) { // otherwise the port may not browse it
            gauge(kind + ".oldest.message.age.seconds", tags, oldest.isEmpty() ? 0
                    : Math.max(0, Duration.between(Instant.parse(oldest), Instant.now()).toSeconds()));
        }
    }

    private void counter(String name, Tags tags, long value) {
        values.put(new Series("backstop." + name, true, tags), value);
    }

    private void gauge(String name, Tags tags, long value) {
        values.put(new Series("backstop." + name, false, tags), value);
    }

    private static String low(String name) {
        return name.toLowerCase(Locale.ROOT);
    }
}
