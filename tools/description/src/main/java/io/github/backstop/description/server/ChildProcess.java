// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a server's own command. Everybody on the host can read its words, so they must hold no secret. */
public final class ChildProcess {
    private static final int MINUTES = 10;

    /** @param output with the standard error */
    public record Result(int exitCode, String output) {

        /** Returns the output of a command that has succeeded. */
        public String orRefuse(String what) throws RefusedException {
            if (exitCode != 0) {
                throw new RefusedException(what + ":\n" + output.strip());
            }
            return output;
        }
    }

    private ChildProcess() { }

    /** @param environment the whole environment of the command */
    public static Result run(List<String> words, Map<String, String> environment, Path directory)
            throws IOException, InterruptedException {
        return run(words, environment, directory, "");
    }

    /** @param input for its standard input, in UTF-8; it may hold secrets */
    public static Result run(List<String> words, Map<String, String> environment, Path directory, String input)
            throws IOException, InterruptedException {
        // A pipe would stay open for as long as a server runs that the command has started.
        Path output = Files.createTempFile("backstop-install", ".log");
        try {
            ProcessBuilder builder = new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().clear();
            builder.environment().putAll(environment);
            Process process = builder.start();
            try {
                try (OutputStream in = process.getOutputStream()) {
                    in.write(input.getBytes(StandardCharsets.UTF_8));
                }
                if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
                    throw new IOException(String.join(" ", words) + " has not ended after " + MINUTES + " minutes");
                }
            } finally {
                process.destroy();
            }
            return new Result(process.exitValue(),
                    new String(Files.readAllBytes(output), Charset.forName(System.getProperty("native.encoding"))));
        } finally {
            Files.delete(output);
        }
    }
}
