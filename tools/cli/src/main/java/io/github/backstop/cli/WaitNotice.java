// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;

/** Shows that a long request is still running, such as a stop that waits for deliveries to finish. */
final class WaitNotice implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Timer timer = new Timer("backstop-progress", true);

    WaitNotice(PrintWriter err, String activity) {
        long start = System.nanoTime();
        timer.schedule(new TimerTask() {
            @Override
            public void run() {
                err.println(activity + " (" + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s)");
            }
        }, INTERVAL.toMillis(), INTERVAL.toMillis());
    }

    @Override
    public void close() {
        timer.cancel();
    }
}
