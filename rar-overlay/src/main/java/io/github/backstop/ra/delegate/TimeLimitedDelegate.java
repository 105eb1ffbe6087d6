// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.ra.overlay.TimeLimits;
import io.github.backstop.ra.support.AdapterTime;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import io.github.backstop.runtime.PortTime;
import io.github.backstop.runtime.PortWork;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import javax.naming.NamingException;

/**
 * Applies connectTimeout and drainTimeout to a wrapped adapter. A call that takes too long is left running. The next
 * start waits for it, because the adapter may take both for the same activation and close the new consumer.
 */
public final class TimeLimitedDelegate implements Delegate {
    private static final Duration WAIT_FOR_THREAD = Duration.ofSeconds(1);

    private final String port;
    private final Delegate delegate;
    private final PortWork work;

    // the port calls from one thread at a time, but not always from the same one
    private volatile CompletableFuture<Void> lastCall = CompletableFuture.completedFuture(null);
    private volatile boolean hasStarted;
    private volatile Duration closeLimit = Duration.ZERO;
    private volatile PortTime time = AdapterTime.SYSTEM; // until the first activation

    private interface Call {
        void run() throws Exception;
    }

    public TimeLimitedDelegate(String port, Delegate delegate, PortWork work) {
        this.port = port;
        this.delegate = delegate;
        this.work = work;
    }

    @Override
    public void activate(Activation activation) throws Exception {
        time = activation.time();
        closeLimit = TimeLimits.toClose(activation.settings());
        TimeLimits.awaitOpen(lastCall.exceptionally(earlier -> null), activation);
        CompletableFuture<Void> opening = start(() -> delegate.activate(activation));
        try {
            TimeLimits.awaitOpen(opening, activation);
            hasStarted = true;
        } catch (ExecutionException e) {
            if (hasStarted && e.getCause() instanceof InvalidPropertyException refusal
                    && refusal.getCause() instanceof NamingException) {
                throw new NamingException(refusal.value() + " is gone from JNDI, as it is while the wrapped adapter "
                        + "is deployed again");
            }
            throw cause(e);
        } catch (TimeoutException | InterruptedException e) {
            lastCall = opening.thenCompose(late -> start(delegate::deactivate));
            throw e;
        }
    }

    @Override
    public void deactivate() throws Exception {
        lastCall = start(delegate::deactivate);
        try {
            if (!time.completes(lastCall, closeLimit)) {
                DelegateMessage.CLOSE_TIMED_OUT.log(port, closeLimit.toSeconds());
            }
        } catch (ExecutionException e) {
            throw cause(e);
        }
    }

    /** Prefers a thread of the server, which has its naming context. A busy or stopping server may give none. */
    private CompletableFuture<Void> start(Call call) {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> done = new CompletableFuture<>();
        Runnable once = () -> {
            if (begun.complete(null)) {
                run(call, done);
            }
        };
        if (!schedule(once, begun)) {
            DaemonThreads.inheriting("backstop-delegate-" + port, once).start();
        }
        return done;
    }

    private boolean schedule(Runnable task, Future<Void> begun) {
        try {
            work.execute(task);
            return time.completes(begun, WAIT_FOR_THREAD);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | RuntimeException refused) {
            return false;
        }
    }

    private static void run(Call call, CompletableFuture<Void> done) {
        try {
            call.run();
            done.complete(null);
        } catch (Exception | Error e) {
            done.completeExceptionally(e);
        }
    }

    private static Exception cause(ExecutionException failure) {
        return failure.getCause() instanceof Exception cause ? cause : failure;
    }

    @Override
    public boolean choosesMessages(PortSettings settings) {
        return delegate.choosesMessages(settings);
    }

    @Override
    public String consumer() {
        return delegate.consumer();
    }
}
