// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.queue;

import java.util.Map;

/** The queue depth events, and how each switches the others (IBM Documentation, "Enabling queue depth events"). */
public enum DepthEvent {
    HIGH(2224, Attribute.QDPHIEV),
    LOW(2225, Attribute.QDPLOEV),
    FULL(2053, Attribute.QDPMAXEV);

    private final int reason;
    private final Attribute control;

    DepthEvent(int reason, Attribute control) {
        this.reason = reason;
        this.control = control;
    }

    /** Returns the reason code in the header of the event message. */
    public int reason() {
        return reason;
    }

    boolean isEnabled(LocalQueue queue) {
        return queue.attributes().number(control) == 1;
    }

    Map<Attribute, Object> switches() {
        return switch (this) {
            case HIGH -> Map.of(control, 0, Attribute.QDPLOEV, 1, Attribute.QDPMAXEV, 1);
            case LOW -> Map.of(control, 0, Attribute.QDPHIEV, 1, Attribute.QDPMAXEV, 1);
            case FULL -> Map.of(control, 0, Attribute.QDPLOEV, 1);
        };
    }

    /** Raises the event if it is due. The caller must not hold the queue's lock. */
    void check(LocalQueue queue, int depth, QueueEnvironment environment) {
        if (!isEnabled(queue)) {
            return;
        }
        Attributes attributes = queue.attributes();
        long maximum = attributes.number(Attribute.MAXDEPTH);
        boolean due = switch (this) {
            case HIGH -> 100L * depth >= maximum * attributes.number(Attribute.QDEPTHHI);
            case LOW -> 100L * depth <= maximum * attributes.number(Attribute.QDEPTHLO);
            case FULL -> true;
        };
        if (due) {
            environment.depthEvents().accept(queue, this);
        }
    }
}
