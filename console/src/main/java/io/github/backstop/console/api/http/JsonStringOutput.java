// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import io.github.backstop.common.log.SafeText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Escapes UTF-8 text as the inside of a JSON string. JSON-P can only write a string that is whole in memory. */
public final class JsonStringOutput extends OutputStream {

    private final OutputStream out;

    public JsonStringOutput(OutputStream out) {
        this.out = out;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int unwritten = offset;
        for (int at = offset; at < offset + length; at++) {
            char next = (char) Byte.toUnsignedInt(bytes[at]);
            if (next < ' ' || next == '"' || next == '\\') {
                out.write(bytes, unwritten, at - unwritten);
                out.write((next < ' ' ? SafeText.line(next) : "\\" + next).getBytes(StandardCharsets.UTF_8));
                unwritten = at + 1;
            }
        }
        out.write(bytes, unwritten, offset + length - unwritten);
    }
}
