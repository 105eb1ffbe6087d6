// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import io.github.backstop.runtime.PortTime;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;

/**
 * Opens a bean's consumer only when its application has started, because Payara activates beans before it initialises
 * start-up singletons (Enterprise Beans 4.0, "Singleton Session Bean Initialization"). It waits on the port's own
 * thread.
 */
public final class StartupWait extends DelayedConsumer {
    /**
     * The bean that waits.
     *
     * @param starting whether its application is still starting
     * @param admitted whether its gate is open; it closes when the bean ends or the port stops
     */
    public record Bean(String port, String name, Duration limit, BooleanSupplier starting, BooleanSupplier admitted) { }

    private final Bean bean;
    private final PortTime time;
    private final long deadline;

    // the port calls from one thread at a time, but not always from the same one
    private volatile boolean over;

    public StartupWait(Delegate consumer, Bean bean, PortTime time) {
        super(consumer, bean.admitted());
        this.bean = bean;
        this.time = time;
        deadline = time.millis() + bean.limit().toMillis();
        over = bean.limit().isZero();
    }

    @Override
    boolean awaitTurn(Activation activation) throws ExecutionException, InterruptedException {
        over = over || !bean.starting().getAsBoolean() || await(activation);
        return over;
    }

    private boolean await(Activation activation) throws ExecutionException, InterruptedException {
        String reason = bean.name() + " waits until its application has started with its @Startup singletons, for at "
                + "most startupWait=" + bean.limit().toSeconds() + " s";
        LifecycleMessage.AWAITS_STARTUP.log(bean.port(), reason);
        return waitUntil(this::hasStartedOrIsOverdue, activation, reason);
    }

    private boolean hasStartedOrIsOverdue() {
        if (!bean.starting().getAsBoolean()) {
            return true;
        }
        boolean overdue = time.millis() - deadline >= 0;
        if (overdue) {
            LifecycleMessage.STARTUP_TOO_LONG.log(bean.port(), bean.name(), bean.limit().toSeconds());
        }
        return overdue;
    }
}
