// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.index.Indexer;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Runs jobs on real threads, in real time. */
final class SystemThreads implements JobThreads {
    private final Executor jobs;
    /** Two threads, so that a silent queue manager in the housekeeping cannot cost a lease. */
    private final ScheduledExecutorService timer;

    SystemThreads(Executor jobs, ThreadFactory timers) {
        this.jobs = jobs;
        timer = Executors.newScheduledThreadPool(2, timers);
    }

    @Override
    public void execute(Runnable job) {
        jobs.execute(job);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the shutdown cancels it
    public void repeat(Runnable task, Duration pause) {
        timer.scheduleWithFixedDelay(task, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void stopRepeating() {
        timer.shutdown();
    }

    @Override
    public boolean await(Future<?> event, Duration timeout) {
        return Indexer.await(event, timeout);
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }
}
