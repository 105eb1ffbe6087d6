// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.Awaitility;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Sets Awaitility's defaults in every test JVM, so that tests wait with a plain {@code await()}.
 *
 * <p>The limit only ends a test that has failed. It is a minute, unless {@code backstop.wait.seconds} is set as a
 * system property or in the module's {@code junit-platform.properties}.
 */
public final class Waits {
    private static final long LIMIT_SECONDS = 60;
    /** The test may wait for several things meanwhile, and should be the one that fails first. */
    private static final int WAITS_IN_A_HOLD = 3;

    private static volatile Duration longestHold = Duration.ofSeconds(WAITS_IN_A_HOLD * LIMIT_SECONDS);

    /** As {@code CountDownLatch::await} or {@code Semaphore::tryAcquire}. */
    public interface TimedWait {
        boolean succeedsWithin(long time, TimeUnit unit) throws InterruptedException;
    }

    private Waits() {
    }

    /** Sets the defaults in a JVM that a test has started, where JUnit does not run. */
    public static void setDefaults() {
        setDefaults(LIMIT_SECONDS);
    }

    /**
     * Holds a bean or a listener until the test lets it go. Without a limit, a test that fails before that would hang
     * when it stops the port.
     */
    public static void hold(TimedWait wait) throws InterruptedException {
        holdUntil(System.nanoTime() + longestHold.toNanos(), wait);
    }

    /** As {@link #hold}, and keeps an interrupt for later. */
    public static void holdUninterruptibly(TimedWait wait) {
        long deadline = System.nanoTime() + longestHold.toNanos();
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    holdUntil(deadline, wait);
                    return;
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** As {@link CompletableFuture#join}, with the limit of {@link #hold}. */
    public static <T> T join(CompletableFuture<T> future) {
        holdUninterruptibly((time, unit) -> {
            try {
                future.get(time, unit);
                return true;
            } catch (ExecutionException | TimeoutException e) {
                return future.isDone();
            }
        });
        return future.join();
    }

    /** As {@link Phaser#arriveAndAwaitAdvance}, with the limit of {@link #hold}. */
    public static void meet(Phaser phaser) {
        int phase = phaser.arrive();
        holdUninterruptibly((time, unit) -> {
            try {
                phaser.awaitAdvanceInterruptibly(phase, time, unit);
                return true;
            } catch (TimeoutException e) {
                return false;
            }
        });
    }

    private static void holdUntil(long deadline, TimedWait wait) throws InterruptedException {
        if (!wait.succeedsWithin(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            throw new AssertionError("the test has not let this thread go on within " + longestHold);
        }
    }

    private static void setDefaults(long limitSeconds) {
        longestHold = Duration.ofSeconds(WAITS_IN_A_HOLD * limitSeconds);
        Awaitility.setDefaultTimeout(Duration.ofSeconds(limitSeconds));
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        // Most waits are short, and a long one must leave the processors to the work that it waits for.
        Awaitility.setDefaultPollInterval((polls, previous) -> Duration.ofMillis(Math.min(10L * polls, 100)));
    }

    /** JUnit finds this listener through {@code META-INF/services}. */
    public static final class BeforeTests implements TestExecutionListener {
        @Override
        public void testPlanExecutionStarted(TestPlan plan) {
            setDefaults(plan.getConfigurationParameters().get("backstop.wait.seconds", Long::valueOf)
                    .orElse(LIMIT_SECONDS));
        }
    }
}
