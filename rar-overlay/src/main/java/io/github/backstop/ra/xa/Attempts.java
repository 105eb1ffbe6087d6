// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.ra.support.OwnThreads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs connection attempts, one at a time for each queue manager, so that a silent one delays no other. An attempt
 * that hangs cannot be interrupted; after a while another is started beside it.
 */
final class Attempts {
    private static final long HANGING_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final int MOST_HANGING = 4;

    // guarded by this; the start times of running attempts, by QMID
    private final Map<String, List<Long>> running = new HashMap<>();

    synchronized void startUnlessBusy(String qmid, Runnable attempt) {
        Long now = System.nanoTime();
        List<Long> starts = running.computeIfAbsent(qmid, key -> new ArrayList<>());
        if (starts.size() >= MOST_HANGING || starts.stream().anyMatch(start -> now - start < HANGING_NANOS)) {
            return;
        }
        // not the server's work manager: its threads may all be in deliveries that wait for the locked messages
        OwnThreads.create("Backstop branch completer for " + qmid, () -> {
            try {
                attempt.run();
            } finally {
                ended(qmid, now);
            }
        }).start();
        starts.add(now);
    }

    private synchronized void ended(String qmid, Long start) {
        running.get(qmid).remove(start);
        running.values().removeIf(List::isEmpty);
    }
}
