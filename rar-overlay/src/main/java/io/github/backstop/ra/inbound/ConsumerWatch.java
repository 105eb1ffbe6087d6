// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import jakarta.jms.JMSException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Reconnects a port if a condition holds twice in a row. The gap lets a report with the real cause win. All ports share
 * one thread, which ends with the last of them, so the condition must not block.
 */
public record ConsumerWatch(DeliveryLoop loop, BooleanSupplier broken, String reason) {

    private static final ScheduledThreadPoolExecutor TIMER =
            new ScheduledThreadPoolExecutor(1, task -> BackgroundThreads.create("watch", "consumers", task));

    static {
        TIMER.setKeepAliveTime(1, TimeUnit.SECONDS);
        TIMER.allowCoreThreadTimeOut(true);
    }

    /** Watches until the loop closes. */
    public void start() {
        check(false);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // each check schedules the next or ends the watch
    private void check(boolean wasBroken) {
        boolean isBroken = broken.getAsBoolean() && loop.isAdmitting();
        if (wasBroken && isBroken) {
            loop.reports.connectionLost(new JMSException(reason));
        } else if (loop.isOpen()) {
            TIMER.schedule(() -> check(isBroken), 1, TimeUnit.SECONDS);
        }
    }
}
