// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.event.PortEvent;
import io.github.backstop.port.event.PortEventListener;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.verdict.Step;
import java.util.Map;
import java.util.TreeMap;

/**
 * How often a port stopped, by whom, and what became of the messages that its engine moved: since the application
 * started. Every name is there from the beginning, with 0: who watches a count wants to see its first rise. Thread
 * safe.
 */
public final class PortCounts implements PortEventListener {
    final DeliveryStatistics statistics = new DeliveryStatistics();
    final ThresholdCount threshold = new ThresholdCount();
    // guarded by this
    private final Map<String, Long> stops = new TreeMap<>();
    private final Map<String, Long> dispositions = new TreeMap<>();
    private String lastFailed;
    private boolean severalFailed;

    PortCounts() {
        for (StoppedBy by : StoppedBy.values()) {
            if (by != StoppedBy.CLOSED && by != StoppedBy.INITIAL_STATE) {
                stops.put(by.name(), 0L);
            }
        }
        for (Step.Disposition disposition : Step.Disposition.values()) {
            dispositions.put(disposition.name(), 0L);
        }
    }

    @Override
    public synchronized void onEvent(PortEvent event) {
        StoppedBy by = event.to().stoppedBy();
        if (event.to().kind() == Kind.STOPPED && event.from().kind() != Kind.STOPPED && by != null) {
            // the end of an application is no stop, and has no count
            stops.computeIfPresent(by.name(), (name, count) -> count + 1);
        }
    }

    synchronized void failed(FailedDelivery failure) {
        statistics.failed(failure.cause());
        String key = failure.key();
        severalFailed |= lastFailed != null && !lastFailed.equals(key);
        lastFailed = key;
    }

    /** Returns whether the failed deliveries were those of more than one message. */
    public synchronized boolean haveSeveralMessagesFailed() {
        return severalFailed;
    }

    synchronized void moved(MovedMessage message) {
        dispositions.merge(message.where().name(), 1L, Long::sum);
    }

    /** Returns how many messages a failure has taken to the queue's BOTHRESH. */
    public long reachedThreshold() {
        return threshold.reached();
    }

    /** By the names of {@link StoppedBy}. */
    public synchronized Map<String, Long> stops() {
        return Map.copyOf(stops);
    }

    /** By the names of {@link Step.Disposition}. */
    public synchronized Map<String, Long> dispositions() {
        return Map.copyOf(dispositions);
    }

    /** Failed deliveries by the class of the root cause; {@code none} without one, {@code other} after 20 classes. */
    public Map<String, Long> failures() {
        return statistics.failures();
    }

    /** How many deliveries took at most so many seconds, up to {@code +Inf}. */
    public Map<String, Long> processingTimes() {
        return statistics.histogram();
    }

    /** The time of all deliveries together. */
    public long processingMicros() {
        return statistics.totalMicros();
    }
}
