// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.command;

import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import java.io.IOException;
import java.nio.file.Path;

/**
 * An MQSC script to run at the start.
 *
 * @param source the file name for messages, or "" for a script given as a string
 */
public record Script(String source, String text) {

    public static final TextFormat FORMAT =
            new TextFormat("an MQSC script", 32L * TextFormat.MIB, TextFormat.MIB, "*", true);

    public static Script read(Path file) throws IOException {
        return new Script(file.toString(), TextReader.readString(file, FORMAT));
    }

    MqscException locate(MqscException error) {
        return source.isEmpty() ? error : error.in(source);
    }

    String locate(int line) {
        return (source.isEmpty() ? "MQSC" : source + ":") + " line " + line;
    }
}
