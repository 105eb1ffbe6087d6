// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import jakarta.jms.ObjectMessage;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the bytes of an object message without deserializing them, which would run the sender's choice of code. JMS has
 * no call for that. IBM's messages are serializable, so this writes one to nowhere and watches for its body.
 */
final class SerializedBody extends ObjectOutputStream {
    private static final int STREAM_HEADER = 0xaced0005;

    private final List<byte[]> bodies = new ArrayList<>();

    private SerializedBody() throws IOException {
        super(OutputStream.nullOutputStream());
        enableReplaceObject(true);
    }

    /** Empty if the message has no body, or the client keeps it in another form. */
    static Optional<byte[]> of(ObjectMessage message) {
        try (SerializedBody out = new SerializedBody()) {
            out.writeObject(message);
            return out.bodies.size() == 1 ? Optional.of(out.bodies.get(0)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    protected Object replaceObject(Object part) {
        if (part instanceof byte[] bytes && bytes.length >= Integer.BYTES
                && ByteBuffer.wrap(bytes).getInt() == STREAM_HEADER) {
            bodies.add(bytes);
            return null;
        }
        return part instanceof Serializable ? part : null;
    }
}
