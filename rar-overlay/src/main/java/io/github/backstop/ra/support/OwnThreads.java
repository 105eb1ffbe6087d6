// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.support;

import io.github.backstop.common.DaemonThreads;
import java.util.concurrent.ThreadFactory;

/** The adapter's own threads, for whatever waits. They have the adapter's class loader, and end when idle. */
public final class OwnThreads {
    private OwnThreads() { }

    public static void start(String purpose, String port, Runnable task) {
        create(purpose, port, task).start();
    }

    /** Returns a daemon thread that has not been started, and that inherits nothing from an application. */
    public static Thread create(String purpose, String port, Runnable task) {
        return create("backstop-" + purpose + "-" + port, task);
    }

    public static Thread create(String name, Runnable task) {
        return withOwnLoader(DaemonThreads.detached(name, task));
    }

    /** Returns the threads for a timer that calls the server, and so keeps the server's thread locals. */
    public static ThreadFactory inheriting(String name) {
        return task -> withOwnLoader(DaemonThreads.inheriting(name, task));
    }

    private static Thread withOwnLoader(Thread thread) {
        thread.setContextClassLoader(OwnThreads.class.getClassLoader());
        return thread;
    }
}
