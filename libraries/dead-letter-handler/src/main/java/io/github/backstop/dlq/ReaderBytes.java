// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The lines of a reader as UTF-8, for callers that have already decoded their message file. */
final class ReaderBytes extends InputStream {
    private final BufferedReader reader;
    private ByteArrayInputStream line = new ByteArrayInputStream(new byte[0]);

    ReaderBytes(BufferedReader reader) {
        this.reader = reader;
    }

    @Override
    public int read() throws IOException {
        return current().read();
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        return length == 0 ? 0 : current().read(target, offset, length);
    }

    private InputStream current() throws IOException {
        String next = line.available() == 0 ? reader.readLine() : null;
        if (next != null) {
            line = new ByteArrayInputStream((next + '\n').getBytes(StandardCharsets.UTF_8));
        }
        return line;
    }
}
