// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.support;

import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.QueueDepth;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.port.message.WatchedQueues;
import io.github.backstop.port.status.Fault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntSupplier;

/** An input queue whose depth is always up to date. */
record WatchedDepth(IntSupplier depth) implements WatchedQueues {

    @Override
    public List<QueueSample> samples() {
        return List.of(new QueueSample(new QueueDepth(MessagePlace.INPUT, "ORDERS", depth.getAsInt(), null), "ORDERS",
                "QM1", "QM1", false, Instant.EPOCH));
    }

    @Override
    public void refresh(Duration maxAge, Duration wait) {
        // each sample is new
    }

    @Override
    public Fault advice() {
        return Fault.NONE;
    }
}
