// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.network.Pipe;
import io.github.backstop.testing.network.Relay;
import io.github.backstop.testing.network.RelayedConnection;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A loopback proxy between server and queue manager that can hold an XA call, cut sockets and fall silent. */
final class ChaosNetwork extends Relay {
    private static final int CONVERSATION_HEADER = 0x5453484d; // TSHM
    private static final int CONVERSATION = 8;
    private static final int TYPE = 17;

    enum Step {
        START(0xa1), END(0xa2), PREPARE(0xa5), COMMIT(0xa6), ROLLBACK(0xa7), RECOVER(0xa9);

        static final List<Step> OF_A_TRANSACTION = List.of(START, END, PREPARE, COMMIT, ROLLBACK);

        private final int segmentType;

        Step(int segmentType) {
            this.segmentType = segmentType;
        }
    }

    /** Holds one request or its reply until it is closed. */
    static final class Trap implements AutoCloseable {
        private final Step step;
        private final boolean reply;
        private final AtomicInteger skip;
        private final CompletableFuture<Void> released = new CompletableFuture<>();
        private volatile int conversation;
        private volatile RelayedConnection link;
        private volatile boolean holding;

        private Trap(Step step, boolean reply, int skip) {
            this.step = step;
            this.reply = reply;
            this.skip = new AtomicInteger(skip);
        }

        private void see(RelayedConnection on, ByteBuffer frame, boolean request) {
            if (request && (frame.get(TYPE) & 0xff) == step.segmentType && skip.getAndDecrement() <= 0) {
                claim(on, frame.getInt(CONVERSATION));
            }
            if (request != reply && on == link && frame.getInt(CONVERSATION) == conversation) {
                holding = true;
                released.join();
            }
        }

        private synchronized void claim(RelayedConnection on, int id) {
            if (link == null || (!holding && link.client().isClosed())) {
                conversation = id;
                link = on;
            }
        }

        boolean isHolding() {
            return holding;
        }

        void cutItsSocket() {
            link.cut();
        }

        void release() {
            released.complete(null);
        }

        @Override
        public void close() {
            release();
        }
    }

    private final Set<RelayedConnection> silenced = ConcurrentHashMap.newKeySet();
    private final Set<String> directQueues = ConcurrentHashMap.newKeySet();
    private volatile Trap trap;

    ChaosNetwork(int target) {
        super(target);
    }

    ChaosNetwork(int target, ServerSocket listener, SocketSource sockets) {
        super(target, listener, sockets);
    }

    @Override
    protected Hook hook() {
        return new Hook() {
            @Override
            public void carry(Pipe pipe) throws IOException {
                ByteBuffer frame = ByteBuffer.wrap(pipe.readSegment());
                noteDirectReceive(frame.array());
                if (trap != null && !silenced.contains(pipe.link()) && frame.getInt(0) == CONVERSATION_HEADER) {
                    trap.see(pipe.link(), frame, pipe.isFromClient());
                }
                if (!silenced.contains(pipe.link())) {
                    pipe.write(frame.array());
                }
            }

            /** A silent network does not pass on a close either. */
            @Override
            public void ended(Pipe pipe) {
                if (!silenced.contains(pipe.link())) {
                    pipe.link().cut();
                }
            }
        };
    }

    /** Lets {@code skip} calls of this step pass and holds the next. */
    Trap hold(Step step, boolean reply, int skip) {
        trap = new Trap(step, reply, skip);
        return trap;
    }

    /** Returns the queues on which a session has opened a consumer for a backlog. */
    Set<String> directQueues() {
        return directQueues;
    }

    private void noteDirectReceive(byte[] frame) {
        String text = new String(frame, StandardCharsets.ISO_8859_1);
        if (text.contains("Root.MQMD.BackoutCount")) {
            Stream.of(ChaosPorts.values()).flatMap(ports -> ports.inputs().stream()).filter(text::contains)
                    .forEach(directQueues::add);
        }
    }

    /** The open sockets swallow everything from now on. New ones work. */
    void silence() {
        silenced.addAll(links());
    }
}
