// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.JvmOptions;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A program of a server, in a process of its own, with its output in a file. */
public final class Command {

    private static final long MINUTES = 10;

    private final Path directory;
    private final String name;
    private final ProcessBuilder builder;

    /**
     * @param directory in which it runs, and which gets its output
     * @param name      of the file with its output, and of an optional .env file with its environment variables
     */
    public Command(Path directory, String name, Object... words) {
        this.directory = directory;
        this.name = name;
        builder = new ProcessBuilder(List.of(words).stream().map(Object::toString).toList())
                .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(output().toFile())
                .redirectInput(new File("/dev/null"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // Payara's own H2 databases would listen on every address
        builder.environment().put("JAVA_TOOL_OPTIONS", JvmOptions.QUICK_START + " -Dh2.bindAddress=127.0.0.1");
        builder.environment().put("JBOSS_JAVA_SIZING", "-Xms512m -Xmx512m");
    }

    public Command with(Map<String, String> environment) {
        builder.environment().putAll(environment);
        return this;
    }

    /** Lets the test type into the process. */
    Command withInput() {
        builder.redirectInput(ProcessBuilder.Redirect.PIPE);
        return this;
    }

    Path output() {
        return directory.resolve(name + ".log");
    }

    public String text() {
        try {
            return Files.readString(output());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Leaves it running. */
    public ServerProcess start() {
        return new ServerProcess(launch(), this);
    }

    /** Runs it to its end. */
    public void run() {
        try (ServerProcess running = start()) {
            Process process = running.process();
            if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
                throw new IllegalStateException(this + " has not ended after " + MINUTES + " minutes:\n" + text());
            }
            if (process.exitValue() != 0) {
                throw new IllegalStateException(this + " ended with " + process.exitValue() + ":\n" + text());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(this + " was interrupted", interrupted);
        }
    }

    private Process launch() {
        try {
            Path variables = directory.resolve(name + ".env");
            if (Files.exists(variables)) {
                Files.readAllLines(variables).stream().filter(line -> line.matches("\\w+=.*"))
                        .map(line -> line.split("=", 2)).forEach(pair -> builder.environment().put(pair[0], pair[1]));
            }
            return builder.start();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public String toString() {
        return String.join(" ", builder.command());
    }
}
