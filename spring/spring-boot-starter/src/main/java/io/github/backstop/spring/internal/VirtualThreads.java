// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.common.DaemonThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Java 21's virtual threads, by reflection, because the starter also runs on Java 17. */
final class VirtualThreads {
    private static final int FIRST_JAVA = 21;
    private static final long ANSWER_SECONDS = 5;

    private VirtualThreads() { }

    /** Gives the executor one empty task, because there are many ways to make one that uses them. */
    static boolean areUsedBy(Executor executor) {
        if (Runtime.version().feature() < FIRST_JAVA) {
            return false;
        }
        CompletableFuture<Thread> used = new CompletableFuture<>();
        Thread asking = DaemonThreads.detached("backstop-executor", () -> { // a full executor may block its caller
            try {
                executor.execute(() -> used.complete(Thread.currentThread()));
            } catch (RuntimeException fullOrShutDown) {
                used.complete(null);
            }
        });
        asking.start();
        Thread thread = used.completeOnTimeout(null, ANSWER_SECONDS, TimeUnit.SECONDS).join();
        asking.interrupt();
        try {
            return thread != null && (Boolean) Thread.class.getMethod("isVirtual").invoke(thread);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Java " + FIRST_JAVA + " has virtual threads", e);
        }
    }

    /** Its threads inherit no thread locals, like a port's others. */
    static ThreadFactory named(String prefix) {
        try {
            Class<?> type = Class.forName("java.lang.Thread$Builder");
            Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
            type.getMethod("name", String.class, long.class).invoke(builder, prefix, 1L);
            type.getMethod("inheritInheritableThreadLocals", boolean.class).invoke(builder, false);
            return (ThreadFactory) type.getMethod("factory").invoke(builder);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Java " + FIRST_JAVA + " has virtual threads", e);
        }
    }
}
