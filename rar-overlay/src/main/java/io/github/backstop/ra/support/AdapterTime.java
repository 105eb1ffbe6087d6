// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.support;

import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortTime;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The time of one adapter, which hands it to its ports. This is the system's time, and a subclass can be another. */
public class AdapterTime implements PortTime {
    /** Also serves what all adapters of a JVM share. */
    public static final AdapterTime SYSTEM = new AdapterTime();

    private static final ScheduledExecutorService WATCH = watchThread();

    protected AdapterTime() { }

    private static ScheduledExecutorService watchThread() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1,
                task -> OwnThreads.create("watch", "ports", task));
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    /** For tasks that never block. They run even after the adapter has stopped, on a thread that ends when idle. */
    @Override
    public final Timer schedule(Duration delay, Runnable task) {
        return on(WATCH).schedule(delay, task);
    }

    /** Returns a timer in this time whose tasks run on the executor, and end with it. */
    public PortScheduler on(ScheduledExecutorService executor) {
        return PortScheduler.of(executor);
    }
}
