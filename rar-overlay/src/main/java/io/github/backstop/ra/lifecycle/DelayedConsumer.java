// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;

/** Opens a bean's consumer only after a wait, on the port's own thread. */
abstract class DelayedConsumer implements Delegate {
    private static final Duration POLL = Duration.ofMillis(100);

    private final Delegate consumer;
    private final BooleanSupplier admitted;
    private volatile boolean open; // the port calls from one thread at a time, but not always from the same one

    /** @param admitted whether the bean's gate is open; it closes when the bean ends or the port stops */
    DelayedConsumer(Delegate consumer, BooleanSupplier admitted) {
        this.consumer = consumer;
        this.admitted = admitted;
    }

    /** Returns false if the consumer is no longer wanted. */
    abstract boolean awaitTurn(Activation activation) throws ExecutionException, InterruptedException;

    /** Shows the reason to operators while it waits. Returns false if the consumer is no longer wanted. */
    final boolean waitUntil(BooleanSupplier ready, Activation activation, String reason)
            throws ExecutionException, InterruptedException {
        activation.delayedBy(reason);
        try {
            while (activation.isCurrent() && admitted.getAsBoolean()) {
                if (ready.getAsBoolean()) {
                    return true;
                }
                activation.time().completes(new CompletableFuture<Void>(), POLL);
            }
            return false;
        } finally {
            activation.delayedBy("");
        }
    }

    @Override
    public void activate(Activation activation) throws Exception {
        if (awaitTurn(activation)) {
            consumer.activate(activation);
            open = true;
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
    public boolean choosesMessages() {
        return consumer.choosesMessages();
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
