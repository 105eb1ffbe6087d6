// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.adminit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process that a test has started, with its children. None of them outlives the tests. */
final class Program implements AutoCloseable {

    static final Duration PATIENCE = Duration.ofMinutes(10);
    static final Path JDK = Path.of(System.getProperty("java.home"));
    static final Path JDK_25 = Path.of(System.getProperty("it.jdk25"));

    private final Process process;
    private final Path log;
    private final Thread atExit = new Thread(this::kill);

    Program(Path log, Map<String, String> environment, Object... words) throws IOException {
        this.log = log;
        ProcessBuilder builder = new ProcessBuilder(Stream.of(words).map(Object::toString).toList())
                .directory(log.getParent().toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        process = builder.start();
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    String output() throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }

    void awaitSuccess() throws IOException {
        await(log.toString()).atMost(PATIENCE).until(() -> !process.isAlive());
        assertThat(process.exitValue()).as(output()).isZero();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    /** Waits for this output, and then fails if a socket listens beyond loopback. */
    void awaitReady(String text) throws IOException {
        await(text + " in " + log).atMost(PATIENCE).until(() -> !process.isAlive() || output().contains(text));
        assertThat(process.isAlive()).as(output()).isTrue();
        Process lsof = new ProcessBuilder("lsof", "-nPw", "-Fn", "-a", "-i", "-p", tree().stream()
                .map(each -> String.valueOf(each.pid())).collect(Collectors.joining(","))).start();
        // "->" marks a connection, and the port "*" a socket that is not bound
        assertThat(lsof.inputReader(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("n")
                && !line.contains("->") && !line.endsWith(":*"))).as("sockets of %s", log)
                .allMatch(socket -> socket.matches("n(127\\.|\\[::1]|\\[::(ffff:)?127\\.).*"));
    }

    /** As {@code kill -9}. */
    void kill() {
        List<ProcessHandle> all = tree();
        all.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    private List<ProcessHandle> tree() {
        return Stream.concat(process.descendants(), Stream.of(process.toHandle())).toList();
    }

    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
