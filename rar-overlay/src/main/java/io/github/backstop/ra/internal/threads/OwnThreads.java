// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.threads;

import io.github.backstop.port.PortScheduler;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The adapter's own threads, for whatever waits. They inherit nothing from an application, and end when idle. */
public final class OwnThreads {
    /** For tasks that never block. Its thread lives only while a task is scheduled. */
    public static final PortScheduler TIMER = timer();

    private OwnThreads() { }

    private static PortScheduler timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> create("watch", "ports", task));
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        return PortScheduler.of(timer);
    }

    public static void start(String purpose, String port, Runnable task) {
        create(purpose, port, task).start();
    }

    /** Returns a daemon thread that has not been started. */
    public static Thread create(String purpose, String port, Runnable task) {
        Thread thread = new Thread(null, task, "backstop-" + purpose + "-" + port, 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(OwnThreads.class.getClassLoader());
        return thread;
    }
}
