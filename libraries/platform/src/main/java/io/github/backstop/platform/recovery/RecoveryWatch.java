// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import io.github.backstop.platform.PayaraResync.Progress;
import io.github.backstop.platform.PlatformMessage;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Shows a recovery that has died, or that something other than Backstop holds up, as a {@link RecoveryWait}. It only
 * reports: the server itself holds the transactions. Thread-safe.
 */
public final class RecoveryWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    /** Payara recovers at every start, and a healthy start must raise no alert. */
    private static final Duration USUAL_TIME = Duration.ofMinutes(1);

    private final Supplier<Progress> progress;
    private final BiConsumer<Duration, Runnable> timer;

    // guarded by this
    private final ShownWait shown = new ShownWait();
    private Progress before = Progress.NOT_BEGUN;
    private Duration unexplained = Duration.ZERO;
    private boolean closed;

    private RecoveryWatch(Supplier<Progress> progress, BiConsumer<Duration, Runnable> timer) {
        this.progress = progress;
        this.timer = timer;
    }

    /** Looks until the recovery has ended or the watch is closed. */
    public static RecoveryWatch start(Supplier<Progress> progress, BiConsumer<Duration, Runnable> timer) {
        RecoveryWatch watch = new RecoveryWatch(progress, timer);
        watch.look();
        return watch;
    }

    private synchronized void look() {
        Progress now = closed ? Progress.UNKNOWN : progress.get();
        if (now == Progress.ENDED || now == Progress.UNKNOWN) {
            close();
            return;
        }
        timer.accept(INTERVAL, this::look);
        unexplained = now == Progress.NOT_BEGUN || waitsForAResource() ? Duration.ZERO : unexplained.plus(INTERVAL);
        if (now == Progress.DIED && before == Progress.DIED) {
            show(AwaitedResource.RESTART, PlatformMessage.RECOVERY_DIED);
        } else if (unexplained.compareTo(USUAL_TIME) > 0) {
            show(AwaitedResource.UNKNOWN, PlatformMessage.RECOVERY_UNFINISHED);
        } else {
            shown.hide();
        }
        before = now;
    }

    private static boolean waitsForAResource() {
        return RecoveryWait.all(ManagementFactory.getPlatformMBeanServer()).stream()
                .anyMatch(AwaitedResource::hasMarker);
    }

    private void show(AwaitedResource awaited, PlatformMessage message) {
        if (shown.show(awaited)) {
            message.log(awaited.description().whole());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        shown.hide();
    }
}
