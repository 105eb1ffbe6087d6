// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** Copies a streamed answer to standard output, and fails if the copy is not whole. */
final class Download {

    /** Starts the last line of an export that the console could not finish. */
    private static final String INCOMPLETE = "\nBSTP1601E ";
    private static final int BLOCK = 65_536;

    private Download() {
    }

    /** @param marked false for a message body, which may hold any text */
    static ExitCode copy(InputStream body, PrintStream out, PrintWriter err, boolean marked) {
        byte[] previous = {};
        byte[] last = {};
        try (body) {
            for (byte[] block = body.readNBytes(BLOCK); block.length > 0; block = body.readNBytes(BLOCK)) {
                out.writeBytes(block);
                if (out.checkError()) {
                    err.println("cannot write to standard output; it is incomplete");
                    return ExitCode.REFUSED;
                }
                previous = last;
                last = block;
            }
        } catch (IOException broken) {
            err.println("the connection broke, and the output is incomplete: " + broken.getMessage());
            return ExitCode.UNREACHABLE;
        }
        String end = new String(previous, StandardCharsets.UTF_8) + new String(last, StandardCharsets.UTF_8);
        if (marked && end.contains(INCOMPLETE)) {
            err.println(end.substring(end.lastIndexOf(INCOMPLETE)).strip());
            return ExitCode.REFUSED;
        }
        return ExitCode.DONE;
    }
}
