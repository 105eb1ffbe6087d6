// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Ends beans together: first all gates close, then each bean drains on a thread of its own, so all share one
 * drainTimeout. Thread safe.
 *
 * <p>A server ends beans one by one and does not say which will follow. Those that probably will are suspended, and
 * resume if the server has not ended them soon after.
 */
final class CoordinatedStop {
    /** From the last drain until suspended beans resume. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private enum Phase { RUNNING, SUSPENDED, CLOSED }

    private static final class Progress {
        private Phase phase = Phase.RUNNING;
        private CompletableFuture<Void> drained = CompletableFuture.completedFuture(null);
    }

    private final PortTime time;
    // guarded by this
    private final IdentityHashMap<ActiveBean, Progress> beans = new IdentityHashMap<>();
    private PortScheduler.Timer resumption = () -> { };
    private int draining;

    CoordinatedStop(PortTime time) {
        this.time = time;
    }

    synchronized void add(ActiveBean bean) {
        beans.put(bean, new Progress());
    }

    private synchronized void remove(ActiveBean bean) {
        beans.remove(bean);
    }

    /** Those that have not begun to close. */
    synchronized List<ActiveBean> open() {
        return beans.keySet().stream().filter(bean -> beans.get(bean).phase != Phase.CLOSED).toList();
    }

    /**
     * Closes the gates, and returns without waiting.
     *
     * @param ending    beans that close for good
     * @param following beans that probably will
     * @return completed when all of them have drained, but for one that the caller is delivering to
     */
    synchronized CompletableFuture<Void> begin(String reason, Predicate<ActiveBean> ending,
                                               Predicate<ActiveBean> following) {
        List<ActiveBean> affected = beans.keySet().stream().filter(ending.or(following)).toList();
        List<ActiveBean> running = affected.stream().filter(bean -> beans.get(bean).phase == Phase.RUNNING).toList();
        running.forEach(ActiveBean::closeGate);
        if (!running.isEmpty()) {
            LifecycleMessage.STOPPING.log(reason, ports(running));
        }
        long began = time.nanos();
        List<CompletableFuture<Void>> awaited = new ArrayList<>();
        for (ActiveBean bean : affected) {
            advance(bean, ending.test(bean) ? Phase.CLOSED : Phase.SUSPENDED, reason);
            if (!bean.isDeliveringOnThisThread()) {
                awaited.add(beans.get(bean).drained);
            }
        }
        draining++;
        resumption.cancel();
        return CompletableFuture.allOf(awaited.toArray(CompletableFuture<?>[]::new)).whenComplete((none, failure) -> {
            if (!running.isEmpty()) {
                LifecycleMessage.DRAINED.log(reason, ports(running),
                        TimeUnit.NANOSECONDS.toMillis(time.nanos() - began));
            }
            planResumption();
        });
    }

    private void advance(ActiveBean bean, Phase phase, String reason) {
        Progress progress = beans.get(bean);
        if (phase.compareTo(progress.phase) <= 0) {
            return;
        }
        progress.phase = phase;
        Runnable step = phase == Phase.SUSPENDED ? bean::suspend : () -> {
            try {
                bean.close(reason);
            } finally {
                remove(bean);
            }
        };
        progress.drained = progress.drained.exceptionally(earlier -> null)
                .thenRunAsync(step, task -> OwnThreads.start("stop", bean.portName(), task));
    }

    private synchronized void planResumption() {
        if (--draining == 0 && beans.values().stream().anyMatch(progress -> progress.phase == Phase.SUSPENDED)) {
            resumption = time.schedule(GRACE, this::resume);
        }
    }

    private synchronized void resume() {
        List<ActiveBean> suspended = beans.keySet().stream()
                .filter(bean -> beans.get(bean).phase == Phase.SUSPENDED).toList();
        if (draining > 0 || suspended.isEmpty()) {
            return;
        }
        for (ActiveBean bean : suspended) {
            beans.get(bean).phase = Phase.RUNNING;
            bean.resume();
        }
        LifecycleMessage.RESUMED.log(ports(suspended));
    }

    private static String ports(List<ActiveBean> beans) {
        return beans.stream().map(ActiveBean::portName).distinct().sorted().collect(Collectors.joining(", "));
    }

    /** Each port keeps to its own drainTimeout, so this needs no limit. */
    static void await(CompletableFuture<?> drained) {
        try {
            drained.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the server has lost patience; the gates stay closed
        } catch (ExecutionException e) {
            throw new IllegalStateException("a port did not close", e.getCause());
        }
    }
}
