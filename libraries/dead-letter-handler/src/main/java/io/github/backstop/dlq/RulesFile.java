// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Reads the text of a rules table in any usual encoding. A refusal names the file, the line and the cause. */
public final class RulesFile {
    private static final TextFormat FORMAT = new TextFormat("a rules table", TextFormat.MIB, 64 * 1024, "*", true);

    private RulesFile() {
    }

    public static String read(Path file) throws IOException {
        return TextReader.readString(file, FORMAT);
    }

    /** Reads a stream, which error messages call {@code name}, and leaves it open. */
    public static String read(InputStream in, String name) throws IOException {
        return TextReader.of(in, name, FORMAT).readRemaining();
    }
}
