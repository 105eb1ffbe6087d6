// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.file;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.formats.internal.TextCut;
import io.github.backstop.formats.text.TextFormat;
import io.github.backstop.formats.text.TextReader;
import java.io.IOException;

/** The lines of a message file, without blank lines and comments, with one line of lookahead. */
final class MessageLines {
    private static final int LONGEST_EXCERPT = 80;

    private final TextReader text;
    private final int longestMessage;
    private String pending;

    MessageLines(TextReader text, int longestMessage) {
        this.text = text;
        this.longestMessage = longestMessage;
    }

    /** Returns the next line without consuming it; empty at the end of the file. */
    String peek() throws IOException {
        while (pending == null) {
            String line = text.readLine();
            if (line == null) {
                pending = "";
            } else if (!line.isBlank() && !line.startsWith("*")) {
                pending = line;
            }
        }
        return pending;
    }

    String take() throws IOException {
        String line = peek();
        pending = null;
        return line;
    }

    void checkLength(int messageLength) throws IOException {
        if (messageLength > longestMessage) {
            throw error("the message is larger than " + longestMessage / TextFormat.MIB + " MiB, the limit for "
                    + MessageFileReader.DESCRIPTION);
        }
    }

    IOException error(String cause) {
        return text.error(cause);
    }

    IOException expected(String what, String line) {
        return error(what + " is expected, not " + (line.isEmpty() ? "the end of the file" : excerpt(line)));
    }

    IOException invalid(String field, RuntimeException cause) {
        return error("invalid " + excerpt(field) + ": " + excerpt(String.valueOf(cause.getMessage())));
    }

    private static String excerpt(String line) {
        return SafeText.line(TextCut.start(line, LONGEST_EXCERPT));
    }
}
