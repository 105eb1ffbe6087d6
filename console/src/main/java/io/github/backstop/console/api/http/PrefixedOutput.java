// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Writes nothing, not even its prefix, before the first data. Until then a refusal can still set the status. */
public final class PrefixedOutput extends OutputStream {

    private final OutputStream out;
    private final String prefix;
    private boolean started;

    public PrefixedOutput(OutputStream out, String prefix) {
        this.out = out;
        this.prefix = prefix;
    }

    public boolean isStarted() {
        return started;
    }

    public void print(String text) {
        try {
            write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException disconnected) {
            throw new UncheckedIOException(disconnected);
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return;
        }
        if (!started) {
            started = true;
            out.write(prefix.getBytes(StandardCharsets.UTF_8));
        }
        out.write(bytes, offset, length);
    }
}
