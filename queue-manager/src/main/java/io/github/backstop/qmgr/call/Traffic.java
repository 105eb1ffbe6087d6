// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.call;

import java.util.concurrent.atomic.AtomicLong;

/** Counts what a channel instance has sent and received. The counts wrap at 999,999,999, as IBM MQ's do. */
public final class Traffic {

    private static final int WRAP = 1_000_000_000;

    private final AtomicLong bytesSent = new AtomicLong();
    private final AtomicLong buffersSent = new AtomicLong();
    private final AtomicLong bytesReceived = new AtomicLong();
    private final AtomicLong buffersReceived = new AtomicLong();

    public void sent(int buffers, int bytes) {
        buffersSent.addAndGet(buffers);
        bytesSent.addAndGet(bytes);
    }

    public void received(int buffers, int bytes) {
        buffersReceived.addAndGet(buffers);
        bytesReceived.addAndGet(bytes);
    }

    public int bytesSent() {
        return (int) (bytesSent.get() % WRAP);
    }

    public int buffersSent() {
        return (int) (buffersSent.get() % WRAP);
    }

    public int bytesReceived() {
        return (int) (bytesReceived.get() % WRAP);
    }

    public int buffersReceived() {
        return (int) (buffersReceived.get() % WRAP);
    }
}
