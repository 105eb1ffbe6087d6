// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.config.QueueWatchSettings;
import io.github.backstop.ra.watch.PortWatch;
import io.github.backstop.testing.Waits;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.work.WorkManager;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ServerThreadsTest {
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final TestTime time = new TestTime();
    private final Semaphore room = new Semaphore(0);

    @Test
    void aPollThatWaitsForTheWorkManagerHoldsUpNoTimerOfAPort() {
        try (ServerThreads threads = new ServerThreads(serverWithAFullQueue(), time)) {
            threads.queueWatches(true).start(new PortWatch("wrapped", (place, poll) -> Optional.empty()), "factory",
                    new QueueWatchSettings(INTERVAL, 0, Duration.ZERO));
            time.skip(INTERVAL);
            await().until(room::hasQueuedThreads);

            AtomicBoolean ran = new AtomicBoolean();
            threads.scheduler().schedule(Duration.ZERO, () -> ran.set(true));

            await("another port's timer").untilTrue(ran);
        }
        await("the end of the waiting thread").until(() -> !room.hasQueuedThreads());
    }

    private BootstrapContext serverWithAFullQueue() {
        Class<?>[] types = {BootstrapContext.class, WorkManager.class};
        return (BootstrapContext) Proxy.newProxyInstance(getClass().getClassLoader(), types, (server, method, args) -> {
            if (method.getName().equals("scheduleWork")) {
                Waits.hold(room::tryAcquire);
            }
            return server;
        });
    }
}
