// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import io.github.backstop.qmgr.wire.SegmentType;
import io.github.backstop.testing.network.Pipe;
import io.github.backstop.testing.network.Relay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/** A relay on loopback that changes the calls and replies which pass, so that the queue manager seems to misbehave. */
final class FaultyRelay extends Relay {
    private static final int CONVERSATION_HEADER = 0x5453484d; // TSHM

    private final Consumer<Frame> fault;
    private volatile CompletableFuture<Void> cutsShow = CompletableFuture.completedFuture(null);

    /** One segment of the protocol, which a fault changes in place. */
    static final class Frame {
        private final ByteBuffer bytes;
        private final int typeOffset;
        private boolean cuts;

        private Frame(ByteBuffer bytes) {
            this.bytes = bytes;
            typeOffset = bytes.getInt(0) == CONVERSATION_HEADER ? 17 : 9;
            bytes.order(bytes.get(typeOffset - 1) == 2 ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        }

        boolean is(SegmentType request) {
            return Byte.toUnsignedInt(bytes.get(typeOffset)) == request.number();
        }

        boolean answers(SegmentType request) {
            return Byte.toUnsignedInt(bytes.get(typeOffset)) == request.number() + SegmentType.REPLY;
        }

        /** Ends the connection instead of passing this segment on. */
        void cut() {
            cuts = true;
        }

        void retype(int number) {
            bytes.put(typeOffset, (byte) number);
        }

        /** Changes a number in the structure with this eyecatcher, if there is one. */
        void change(String eyecatcher, int offset, IntUnaryOperator change) {
            int start = text().indexOf(eyecatcher);
            if (start >= 0) {
                bytes.putInt(start + offset, change.applyAsInt(bytes.getInt(start + offset)));
            }
        }

        /** The replacement must have the same length. */
        void replace(String regex, String replacement) {
            bytes.put(0, text().replaceAll(regex, replacement).getBytes(StandardCharsets.ISO_8859_1));
        }

        String text() {
            return new String(bytes.array(), StandardCharsets.ISO_8859_1);
        }
    }

    FaultyRelay(int target, Consumer<Frame> fault) {
        super(target);
        this.fault = fault;
    }

    /** Keeps the queue manager's socket open when a client has gone, as a firewall may. */
    void hideCutsUntil(CompletableFuture<Void> end) {
        cutsShow = end;
    }

    @Override
    protected Hook hook() {
        return new Hook() {
            @Override
            public void carry(Pipe pipe) throws IOException {
                Frame segment = new Frame(ByteBuffer.wrap(pipe.readSegment()));
                fault.accept(segment);
                if (segment.cuts) {
                    pipe.from().close();
                } else {
                    pipe.write(segment.bytes.array());
                }
            }

            @Override
            public void ended(Pipe pipe) {
                cutsShow.thenRun(pipe.link()::cut);
            }
        };
    }
}
