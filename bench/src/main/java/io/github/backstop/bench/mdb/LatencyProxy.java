// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.testing.network.Pipe;
import io.github.backstop.testing.network.Relay;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** A loopback TCP proxy that delays bytes without limiting their rate. */
public final class LatencyProxy extends Relay {
    private volatile long oneWayNanos;

    public LatencyProxy(int target) {
        super(target);
    }

    public void roundTrip(int millis) {
        oneWayNanos = TimeUnit.MILLISECONDS.toNanos(millis) / 2;
    }

    static void sleepUntil(long nanos) {
        while (nanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }

    @Override
    protected Hook hook() {
        Delay requests = new Delay();
        Delay replies = new Delay();
        return new Hook() {
            @Override
            public void carry(Pipe pipe) throws IOException {
                (pipe.isFromClient() ? requests : replies).write(pipe, pipe.read());
            }

            @Override
            public void ended(Pipe pipe) {
                (pipe.isFromClient() ? requests : replies).close(pipe);
            }
        };
    }

    /** Writes one direction's bytes when they are due, while the next ones are read. */
    private final class Delay {
        private final ExecutorService writer = Executors.newSingleThreadExecutor();
        private final AtomicInteger queued = new AtomicInteger();

        void write(Pipe pipe, byte[] bytes) throws IOException {
            if (oneWayNanos == 0 && queued.get() == 0) {
                pipe.write(bytes);
                return;
            }
            long due = System.nanoTime() + oneWayNanos;
            queued.incrementAndGet();
            writer.execute(() -> {
                sleepUntil(due);
                try {
                    pipe.write(bytes);
                } catch (IOException closed) {
                    pipe.link().cut();
                }
                queued.decrementAndGet();
            });
        }

        void close(Pipe pipe) {
            writer.execute(pipe.link()::cut);
            writer.shutdown();
        }
    }
}
