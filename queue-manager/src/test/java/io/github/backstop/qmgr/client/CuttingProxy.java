// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import io.github.backstop.testing.network.Relay;
import java.nio.ByteBuffer;

/**
 * The network between two queue managers, frame by frame (decision 0027): it can be cut when so much has passed, and
 * frames can be kept back. The other end may come and go at any port.
 */
final class CuttingProxy extends Relay {

    static final int END_BATCH = 5;
    static final int CONFIRMED = 6;
    private static final int PREFACE = 4;

    private volatile int keptBack;
    private long left = Long.MAX_VALUE;
    private Runnable action;

    /** It leads nowhere until it is redirected. */
    CuttingProxy() {
        super(0);
    }

    /** Frames of that type go no further; 0 = all do. */
    void keepBack(int type) {
        keptBack = type;
    }

    /** Once, when so many bytes more have come, and before the frame passes that is the last of them. */
    synchronized void after(long bytes, Runnable then) {
        left = bytes;
        action = then;
    }

    private void count(long bytes) {
        Runnable due = null;
        synchronized (this) {
            left -= bytes;
            if (left <= 0 && action != null) {
                due = action;
                action = null;
            }
        }
        if (due != null) {
            due.run();
        }
    }

    @Override
    protected Hook hook() {
        return pipe -> {
            if (pipe.isFromClient()) {
                pipe.write(pipe.read(PREFACE));
            }
            while (true) {
                byte[] length = pipe.read(Integer.BYTES);
                byte[] frame = pipe.read(ByteBuffer.wrap(length).getInt());
                count(frame.length);
                if (frame[0] != keptBack) {
                    pipe.write(ByteBuffer.allocate(length.length + frame.length).put(length).put(frame).array());
                }
            }
        };
    }
}
