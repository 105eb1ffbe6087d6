// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A server that runs, with all processes that it has started. None of them outlives the tests. */
public final class ServerProcess implements AutoCloseable {

    static final Duration LONGEST_START = Duration.ofMinutes(10);

    private final Process process;
    private final Command command;
    private final Thread atExit = new Thread(this::kill);

    ServerProcess(Process process, Command command) {
        this.process = process;
        this.command = command;
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    Process process() {
        return process;
    }

    /** Waits until its output contains the text. */
    public ServerProcess awaitOutput(String text) {
        await().atMost(LONGEST_START).untilAsserted(() -> {
            boolean ended = !process.isAlive();
            String output = command.text();
            if (!output.contains(text)) {
                String problem = "\"" + text + "\" is not in the output of " + command + ":\n" + output;
                if (ended) {
                    throw new IllegalStateException("The process has ended, and " + problem);
                }
                throw new AssertionError(problem);
            }
        });
        return this;
    }

    /** The Java process of the server: this one, or the last that its script has started. */
    ProcessHandle java() {
        return tree().filter(one -> one.info().command().filter(path -> path.endsWith("java")).isPresent())
                .reduce((first, second) -> second)
                .orElseThrow(() -> new AssertionError("no Java runs: " + command.text()));
    }

    /** What it has written so far. */
    public String output() {
        return command.text();
    }

    /** Asks its processes to end, and ends them if they do not. Fails if one listened beyond loopback. */
    @Override
    public void close() {
        List<ProcessHandle> all = tree().toList();
        try {
            if (process.isAlive()) {
                assertThat(ListeningSockets.of(all)).as("sockets of %s", command)
                        .allMatch(ListeningSockets::isLoopback, "loopback");
            }
        } finally {
            stop(all);
        }
    }

    private void stop(List<ProcessHandle> all) {
        all.get(all.size() - 1).destroy(); // a script waits for what it has started
        try {
            await().until(() -> all.stream().noneMatch(ProcessHandle::isAlive));
        } finally {
            all.forEach(ProcessHandle::destroyForcibly);
            Runtime.getRuntime().removeShutdownHook(atExit);
        }
    }

    /** As {@code kill -9} to all of it. */
    public void kill() {
        tree().toList().forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    boolean hasEnded() {
        return tree().noneMatch(ProcessHandle::isAlive);
    }

    private Stream<ProcessHandle> tree() {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants());
    }
}
