// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.platform.PayaraEvents;
import io.github.backstop.ra.support.OwnThreads;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.management.JMException;

/**
 * Tells the adapters of this class loader of a stop before the server acts on it. By the time of endpointDeactivation a
 * server has unbound factories, rolled transactions back or closed its log. It watches while an adapter runs.
 */
final class ServerWatch {
    private static final List<PortLifecycle> ADAPTERS = new CopyOnWriteArrayList<>();
    // guarded by the class
    private static final List<Runnable> REMOVALS = new ArrayList<>();

    /** Starts to watch, and returns what ends that. */
    @FunctionalInterface
    private interface Source {
        Runnable watch() throws ReflectiveOperationException, JMException;
    }

    private ServerWatch() { }

    static synchronized void add(PortLifecycle adapter) {
        if (ADAPTERS.isEmpty()) {
            watch("the end of the JVM", ServerWatch::shutdownHook);
            watch("the stop of other adapters", () -> OtherArchives.listen(ServerWatch::closeGates));
            watch("SIGTERM", () -> Signals.before("TERM", ServerWatch::serverStops));
            watch("SIGINT", () -> Signals.before("INT", ServerWatch::serverStops));
            if (PayaraEvents.exist()) {
                watch("Payara's shutdown and undeployments", () -> PayaraEvents.onStop(ServerWatch::serverStops,
                        ServerWatch::undeploys));
                watch("changes of the adapter's configuration", () -> PayaraEvents.onReconfiguration(
                        ServerWatch::reconfigures));
            }
        }
        if (!ADAPTERS.contains(adapter)) {
            ADAPTERS.add(adapter);
        }
    }

    static synchronized void remove(PortLifecycle adapter) {
        if (ADAPTERS.remove(adapter) && ADAPTERS.isEmpty()) {
            REMOVALS.forEach(Runnable::run);
            REMOVALS.clear();
        }
    }

    private static void watch(String what, Source source) {
        try {
            REMOVALS.add(source.watch());
        } catch (ReflectiveOperationException | JMException | RuntimeException | LinkageError e) {
            LifecycleMessage.NOT_WATCHED.log(what, e.getCause() == null ? e : e.getCause());
        }
    }

    /** For an exit without a signal. It runs beside the server's own hook. */
    private static Runnable shutdownHook() {
        Thread hook = OwnThreads.create("stop", "all", ServerWatch::serverStops);
        Runtime.getRuntime().addShutdownHook(hook);
        return () -> {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException shuttingDown) {
                // it runs, or has run
            }
        };
    }

    /** This archive's own handler waits for the drain, in its turn. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private static void closeGates() {
        ADAPTERS.forEach(PortLifecycle::serverStops);
    }

    private static void serverStops() {
        // Before the announcement, which reaches this archive too: only a stop's first future includes its log line.
        List<CompletableFuture<Void>> drains = ADAPTERS.stream().map(PortLifecycle::serverStops).toList();
        OtherArchives.announceStop();
        drains.forEach(CoordinatedStop::await);
    }

    /** Payara does not wait for this listener, and the adapter's stop waits for the drain. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private static void reconfigures() {
        ADAPTERS.forEach(PortLifecycle::adapterWillStop);
    }

    private static void undeploys(String name) {
        await(adapter -> name.equals(PayaraEvents.adapterName()) ? adapter.adapterWillStop()
                : adapter.applicationWillEnd(name));
    }

    private static void await(Function<PortLifecycle, CompletableFuture<Void>> begin) {
        ADAPTERS.stream().map(begin).toList().forEach(CoordinatedStop::await);
    }
}
