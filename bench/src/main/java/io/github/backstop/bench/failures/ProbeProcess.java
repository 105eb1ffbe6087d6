// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

import io.github.backstop.bench.process.JavaCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A JVM that answers each line with a number. Its last argument is a directory, which goes with it. */
final class ProbeProcess implements AutoCloseable {
    private final Path directory = Files.createTempDirectory("backstop-failures");
    private final Path log;
    private final ProcessBuilder builder;
    private Process process;
    private PrintStream requests;
    private BufferedReader answers;

    ProbeProcess(String name, String heap, Path logs, Class<?> main, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(JavaCommand.of(heap, Files.createDirectories(logs)));
        command.add("-Dcom.sun.aas.instanceRoot=" + directory); // keeps the adapter's files there
        command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", main.getName()));
        command.addAll(arguments);
        command.add(directory.toString());
        log = logs.resolve(name + ".log");
        builder = new ProcessBuilder(command).directory(directory.toFile()).redirectError(log.toFile());
        start();
    }

    /** Call it again only after a {@link #kill}. The directory stays as that has left it. */
    void start() throws IOException {
        process = builder.start();
        requests = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
    }

    double ask(String request) throws IOException {
        requests.println(request);
        String answer = answers.readLine();
        if (answer == null) {
            throw new IOException(request + " failed; see " + log);
        }
        return Double.parseDouble(answer);
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() throws IOException {
        kill();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
