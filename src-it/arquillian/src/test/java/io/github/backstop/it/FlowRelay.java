// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import io.github.backstop.testing.network.Relay;
import java.io.EOFException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;

/** Stands between a server and a queue manager, and kills the server at a flow of one's choice. */
final class FlowRelay extends Relay {

    /** Types of flows, at offset 17 of those that carry a conversation. */
    static final int XA_PREPARE = 0xa5;
    static final int XA_COMMIT = 0xa6;
    static final int MQCMIT = 0x8a;

    private static final int TSHM = 0x5453484d;
    private static final int TYPE = 17;

    private final AtomicReference<Trap> trap = new AtomicReference<>();

    /** @param passes whether the queue manager still gets the flow; its answer then meets nobody */
    private record Trap(int type, boolean passes, Runnable kill) { }

    FlowRelay(int target) {
        super(target);
    }

    /** The next flow of the type is not let through before {@code kill} has run, nor then. */
    void killBefore(int type, Runnable kill) {
        trap.set(new Trap(type, false, kill));
    }

    /** The next flow of the type is the last that is let through: {@code kill} runs before its answer can. */
    void killAfter(int type, Runnable kill) {
        trap.set(new Trap(type, true, kill));
    }

    @Override
    protected Hook hook() {
        return pipe -> {
            byte[] flow = pipe.readSegment();
            Trap set = trap.get();
            if (set != null && pipe.isFromClient() && ByteBuffer.wrap(flow).getInt() == TSHM
                    && (flow[TYPE] & 0xff) == set.type && trap.compareAndSet(set, null)) {
                set.kill.run();
                if (!set.passes) {
                    throw new EOFException();
                }
            }
            pipe.write(flow);
        };
    }
}
