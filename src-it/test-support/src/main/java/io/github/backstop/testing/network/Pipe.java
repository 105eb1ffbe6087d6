// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.network;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** One direction of a relayed connection. Its reads throw {@link EOFException} when the sender has closed. */
public final class Pipe {
    private final RelayedConnection link;
    private final Socket from;
    private final Socket to;
    private final DataInputStream in;
    private final byte[] buffer = new byte[16_384];

    Pipe(RelayedConnection link, Socket from, Socket to) throws IOException {
        this.link = link;
        this.from = from;
        this.to = to;
        in = new DataInputStream(from.getInputStream());
        to.setTcpNoDelay(true);
    }

    public RelayedConnection link() {
        return link;
    }

    public Socket from() {
        return from;
    }

    public Socket to() {
        return to;
    }

    public boolean isFromClient() {
        return from.equals(link.client());
    }

    /** Waits for bytes, and returns what has arrived. */
    public byte[] read() throws IOException {
        int length = in.read(buffer);
        if (length < 0) {
            throw new EOFException();
        }
        link.countTransfer(isFromClient());
        return Arrays.copyOf(buffer, length);
    }

    public byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        link.countTransfer(isFromClient());
        return bytes;
    }

    /** Returns one whole segment of MQ's client protocol, which begins with an eyecatcher and its length. */
    public byte[] readSegment() throws IOException {
        byte[] start = read(2 * Integer.BYTES);
        byte[] segment = Arrays.copyOf(start, ByteBuffer.wrap(start).getInt(Integer.BYTES));
        in.readFully(segment, start.length, segment.length - start.length);
        return segment;
    }

    public void write(byte[] bytes) throws IOException {
        to.getOutputStream().write(bytes);
    }
}
