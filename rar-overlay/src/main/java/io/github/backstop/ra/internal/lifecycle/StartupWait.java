// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.lifecycle;

import io.github.backstop.port.Activation;
import io.github.backstop.port.Delegate;
import io.github.backstop.port.internal.threads.PortTime;
import io.github.backstop.port.settings.PortSettings;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;

/**
 * Opens a bean's consumer only when its application has started, because Payara activates beans before it initialises
 * start-up singletons (Enterprise Beans 4.0, "Singleton Session Bean Initialization"). It waits on the port's own
 * thread.
 */
public final class StartupWait implements Delegate {
    private static final Duration POLL = Duration.ofMillis(100);

    /**
     * The bean that waits.
     *
     * @param starting whether its application is still starting
     * @param admitted whether its gate is open; it closes when the bean ends or the port stops
     */
    public record Bean(String port, String name, Duration limit, BooleanSupplier starting, BooleanSupplier admitted) { }

    private final Delegate consumer;
    private final Bean bean;
    private final PortTime time;
    private final long deadline;

    // the port calls from one thread at a time, but not always from the same one
    private volatile boolean over;
    private volatile boolean open;

    public StartupWait(Delegate consumer, Bean bean, PortTime time) {
        this.consumer = consumer;
        this.bean = bean;
        this.time = time;
        deadline = time.millis() + bean.limit().toMillis();
        over = bean.limit().isZero();
    }

    @Override
    public void activate(Activation activation) throws Exception {
        over = over || !bean.starting().getAsBoolean() || await(activation);
        if (over) {
            consumer.activate(activation);
            open = true;
        }
    }

    /** Returns false if the consumer is no longer wanted. */
    private boolean await(Activation activation) throws ExecutionException, InterruptedException {
        String reason = bean.name() + " waits until its application has started with its @Startup singletons, for at "
                + "most startupWait=" + bean.limit().toSeconds() + " s";
        LifecycleMessage.AWAITS_STARTUP.log(bean.port(), reason);
        activation.delayedBy(reason);
        try {
            while (activation.isCurrent() && bean.admitted().getAsBoolean()) {
                if (!bean.starting().getAsBoolean()) {
                    return true;
                } else if (time.millis() - deadline >= 0) {
                    LifecycleMessage.STARTUP_TOO_LONG.log(bean.port(), bean.name(), bean.limit().toSeconds());
                    return true;
                }
                time.completes(new CompletableFuture<Void>(), POLL);
            }
            return false;
        } finally {
            activation.delayedBy("");
        }
    }

    @Override
    public void deactivate() throws Exception {
        if (open) {
            open = false;
            consumer.deactivate();
        }
    }

    @Override
    public boolean choosesMessages(PortSettings settings) {
        return consumer.choosesMessages(settings);
    }

    @Override
    public String consumer() {
        return consumer.consumer();
    }
}
