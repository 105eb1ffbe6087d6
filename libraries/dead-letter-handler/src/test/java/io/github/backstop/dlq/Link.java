// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import io.github.backstop.testing.network.Relay;
import java.io.EOFException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntSupplier;

/** The network between a handler and a queue manager. After some bytes of a connection it stalls, or is cut. */
final class Link extends Relay {
    private final boolean stalls;
    private final IntSupplier bytes;
    private final CountDownLatch ended = new CountDownLatch(1);
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /**
     * @param target TCP port on the loopback address
     * @param stalls whether the connection stays then; else both ends see it break
     * @param bytes  of each connection, from the queue manager to the handler, or the other way
     */
    Link(int target, boolean stalls, IntSupplier bytes) {
        super(target);
        this.stalls = stalls;
        this.bytes = bytes;
    }

    /** Open until a connection has had its bytes. */
    CountDownLatch ended() {
        return ended;
    }

    @Override
    protected Hook hook() {
        int most = bytes.getAsInt();
        return pipe -> {
            for (int left = most; left > 0;) {
                byte[] read = pipe.read();
                pipe.write(Arrays.copyOf(read, Math.min(read.length, left)));
                left -= read.length;
            }
            ended.countDown();
            if (stalls) {
                closed.join();
            }
            throw new EOFException();
        };
    }

    @Override
    public void close() {
        super.close();
        closed.complete(null);
    }
}
