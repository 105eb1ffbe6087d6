// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.management.ObjectName;

/** The clock, threads, shutdown hooks and MXBeans of one server process, all on the test's thread. */
final class VirtualJvm {
    /** Unwinds a thread that sleeps, or a process that has ended. */
    static final class Unwind extends Error {
        private static final long serialVersionUID = 1;

        Unwind() {
            super(null, null, false, false);
        }
    }

    private static final ThreadLocal<VirtualJvm> CURRENT = new ThreadLocal<>();

    final ServerRun run;
    final Properties properties = new Properties();
    final List<Runnable> threads = new ArrayList<>();
    final List<Runnable> hooks = new ArrayList<>();
    final Map<ObjectName, Object> beans = new HashMap<>();
    Duration uptime = Duration.ZERO;

    VirtualJvm(ServerRun run) {
        this.run = run;
        CURRENT.set(this);
    }

    static VirtualJvm current() {
        return CURRENT.get();
    }

    /** Returns what the MXBeans of waiting recoveries say. The data source's jar renames their classes. */
    List<String> awaited() {
        return beans.entrySet().stream().filter(bean -> "Wait".equals(bean.getKey().getKeyProperty("type")))
                .map(Map.Entry::getValue).map(bean -> {
                    try {
                        return bean.getClass().getMethod("getAwaited").invoke(bean).toString();
                    } catch (ReflectiveOperationException e) {
                        throw new AssertionError(e);
                    }
                }).toList();
    }

    /** Runs each thread until it ends or sleeps. The completers' loops keep no state, so they can begin again. */
    void runThreads() {
        List<Runnable> asleep = new ArrayList<>();
        while (!threads.isEmpty()) {
            Runnable thread = threads.remove(0);
            try {
                thread.run();
            } catch (Unwind sleeps) {
                asleep.add(thread);
            }
        }
        threads.addAll(asleep);
    }
}
