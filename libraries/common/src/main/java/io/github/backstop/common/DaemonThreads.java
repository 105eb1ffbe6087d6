// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common;

import java.util.concurrent.atomic.AtomicReference;

/** Creates the threads of ports, the adapter and the console. They have the caller's context class loader. */
public final class DaemonThreads {
    private DaemonThreads() { }

    /** Returns a daemon thread without the caller's thread locals, in which servers keep a request's identity. */
    public static Thread detached(String name, Runnable task) {
        return daemon(new Thread(null, once(task), name, 0, false));
    }

    /** Returns a daemon thread that inherits them, and so can look up the caller's names. */
    public static Thread inheriting(String name, Runnable task) {
        return daemon(new Thread(once(task), name));
    }

    /** IBM's client keeps the thread that created a session, and on newer JDKs an ended thread keeps its task. */
    private static Runnable once(Runnable task) {
        AtomicReference<Runnable> held = new AtomicReference<>(task);
        return () -> held.getAndSet(null).run();
    }

    private static Thread daemon(Thread thread) {
        thread.setDaemon(true);
        return thread;
    }
}
