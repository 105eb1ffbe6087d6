// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import static org.awaitility.Awaitility.await;

import io.github.backstop.platform.PayaraEvents;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.glassfish.hk2.api.ServiceLocator;
import org.glassfish.hk2.utilities.ServiceLocatorUtilities;
import org.glassfish.internal.api.Globals;
import org.junit.jupiter.api.Test;
import org.jvnet.hk2.config.Transactions;

/** Payara's own notifier of changes, on threads that are as late as those of a busy machine. */
class ReconfigurationListenerTest {
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final AtomicReference<CompletableFuture<Void>> processor =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    @Test
    void aChangeEndsIfTheAdapterStopsBeforeItsListenerWasTold() throws Exception {
        Transactions transactions = installTransactions();
        Runnable removal = PayaraEvents.onReconfiguration(() -> { });
        awaitIdleThreads();

        processor.set(new CompletableFuture<>());
        Thread command = newThread(transactions::waitForDrain);
        command.start();
        awaitIdleThreads();
        removal.run();
        processor.get().complete(null);

        await("the end of the change").until(() -> !command.isAlive());
    }

    private Transactions installTransactions() {
        ServiceLocator locator = ServiceLocatorUtilities.bind("reconfiguration");
        ExecutorService executor = Executors.newCachedThreadPool(task -> newThread(() -> {
            processor.get().join();
            task.run();
        }));
        ServiceLocatorUtilities.addOneConstant(locator, executor, "transactions-executor", ExecutorService.class);
        ServiceLocatorUtilities.addClasses(locator, Transactions.class);
        Globals.setDefaultHabitat(locator);
        return locator.getService(Transactions.class);
    }

    private Thread newThread(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        threads.add(thread);
        return thread;
    }

    private void awaitIdleThreads() {
        await().until(() -> threads.stream().allMatch(thread -> thread.getState() == Thread.State.WAITING));
    }
}
