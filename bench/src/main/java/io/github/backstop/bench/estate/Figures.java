// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.estate;

import com.ibm.mq.MQException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** What one job costs at one size. */
final class Figures {
    /** How much a figure may grow when the job is ten times as large. */
    enum Growth {
        /** A count that follows the job. */
        COUNT(11),
        /** A time or a heap that follows the job, with room for noise. */
        MEASURED(15),
        NONE(2);

        final double allowed;

        Growth(double allowed) {
            this.allowed = allowed;
        }
    }

    /** @param resolution smaller values are noise, and count as this much in a ratio */
    record Figure(String name, double value, double resolution, Growth growth) { }

    interface Step {
        void run() throws IOException, MQException;
    }

    private static final double NANOS_PER_MILLI = 1e6;
    private static final int SHORTEST_MILLIS = 100;

    private final List<Figure> all = new ArrayList<>();
    private final Estate estate;
    private final double heapBefore;

    Figures(Estate estate) throws IOException {
        this.estate = estate;
        heapBefore = estate.ask(Request.HEAP);
    }

    /** Notes the round trips and the time of a step. */
    void measure(String name, boolean followsTheJob, Step step) throws IOException, MQException {
        long calls = estate.roundTrips();
        long start = System.nanoTime();
        step.run();
        double millis = (System.nanoTime() - start) / NANOS_PER_MILLI;
        add(name + ", round trips", (double) (estate.roundTrips() - calls), followsTheJob ? Growth.COUNT : Growth.NONE);
        all.add(new Figure(name + ", ms", millis, SHORTEST_MILLIS, followsTheJob ? Growth.MEASURED : Growth.NONE));
    }

    void noteHeap(Growth growth) throws IOException {
        add("added heap, MB", estate.ask(Request.HEAP) - heapBefore, growth);
    }

    void add(String name, double value, Growth growth) {
        all.add(new Figure(name, value, 1, growth));
    }

    List<Figure> all() {
        return List.copyOf(all);
    }
}
