// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.platform.PayaraInvocation;
import io.github.backstop.ra.delegate.BrokerWatches;
import io.github.backstop.ra.inbound.FinderThreads;
import io.github.backstop.ra.lifecycle.LateDeliveries;
import io.github.backstop.ra.overlay.TimeLimits;
import io.github.backstop.ra.support.AdapterTime;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.ra.support.QueuedWork;
import io.github.backstop.ra.watch.QueueWatches;
import io.github.backstop.runtime.PortScheduler;
import io.github.backstop.runtime.PortTime;
import io.github.backstop.runtime.PortWork;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkException;
import jakarta.resource.spi.work.WorkManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The server's work manager, the adapter's time, and its timers. */
final class ServerThreads implements AutoCloseable {
    private final BootstrapContext context;
    private final AdapterTime time;
    private final WorkManager workManager;
    private final QueueWatches queueWatches;
    private final QueueWatches wrappedQueueWatches;
    private final BrokerWatches brokerWatches;
    private final LateDeliveries lateDeliveries = new LateDeliveries();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1,
            OwnThreads.inheriting("backstop-timer"));
    private final ScheduledThreadPoolExecutor workTimer = new ScheduledThreadPoolExecutor(1,
            OwnThreads.inheriting("backstop-work-timer"));

    ServerThreads(BootstrapContext context, AdapterTime time) {
        this.time = time;
        this.context = context;
        workManager = context.getWorkManager();
        timer.setRemoveOnCancelPolicy(true);
        workTimer.setRemoveOnCancelPolicy(true);
        queueWatches = new QueueWatches(time.clock(), task -> OwnThreads.start("poll", "queues", task), scheduler());
        wrappedQueueWatches = new QueueWatches(time.clock(), wrappedWork(), workScheduler());
        brokerWatches = new BrokerWatches(wrappedWork(), workScheduler());
    }

    BrokerWatches brokerWatches() {
        return brokerWatches;
    }

    /** The polls that all ports share. A wrapped adapter's use a factory of the server, and so its threads. */
    QueueWatches queueWatches(boolean wrapped) {
        return wrapped ? wrappedQueueWatches : queueWatches;
    }

    LateDeliveries lateDeliveries() {
        return lateDeliveries;
    }

    BootstrapContext context() {
        return context;
    }

    WorkManager workManager() {
        return workManager;
    }

    /** Null if the server offers none. */
    TransactionSynchronizationRegistry transactions() {
        try {
            return context.getTransactionSynchronizationRegistry();
        } catch (RuntimeException e) {
            return null; // it only serves to explain rollbacks
        }
    }

    PortWork work() {
        return task -> {
            try {
                workManager.scheduleWork(new Work() {
                    @Override
                    public void run() {
                        task.run();
                    }

                    @Override
                    public void release() { }
                });
            } catch (WorkException e) {
                throw new RejectedExecutionException(e);
            }
        };
    }

    /**
     * For tasks that use a wrapped adapter's connection factory. A thread of Payara can inherit the call that deploys
     * a bean. It stays in that call for ever, and gets no connection from a factory that the bean refers to. Such a
     * thread hands its task on, since Payara's global names work on any.
     */
    PortWork wrappedWork() {
        return task -> work().execute(() -> {
            if (PayaraInvocation.current().isPresent()) {
                DaemonThreads.detached("backstop-provider-call", task).start();
            } else {
                task.run();
            }
        });
    }

    /**
     * Calls on a thread of the server, which has its naming context, and waits for the result. If the server refuses,
     * or has given no thread when the port ends, the call is made on this thread.
     */
    <T> T call(Supplier<T> call, QueuedWork queued, BooleanSupplier ended) {
        QueuedWork.Ticket ticket = queued.add();
        FutureTask<T> once = new FutureTask<>(() -> {
            ticket.served();
            return call.get();
        });
        try {
            work().execute(once);
        } catch (RuntimeException refused) {
            once.run();
        }
        try {
            while (!TimeLimits.completes(once, Duration.ofSeconds(1))) {
                if (ended.getAsBoolean()) {
                    once.run();
                }
            }
            return once.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException thrown ? thrown : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    PortTime time() {
        return time;
    }

    /** Returns the timer whose tasks end with the adapter. */
    PortScheduler scheduler() {
        return time.on(timer);
    }

    /** Returns the timer for tasks that call the work manager, which may block its caller when its queue is full. */
    PortScheduler workScheduler() {
        return time.on(workTimer);
    }

    @Override
    public void close() {
        try {
            FinderThreads.awaitClosed();
        } finally {
            timer.shutdownNow();
            workTimer.shutdownNow();
        }
    }
}
