// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import io.github.backstop.description.server.ChildProcess;
import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Liberty's own command, for one server. */
final class LibertyProgram {
    private static final Duration LONGEST_STOP = Duration.ofMinutes(10);

    private final Path server;
    private final Path program;
    private final Map<String, String> environment;

    LibertyProgram(Path server, Map<String, String> environment) throws IOException, RefusedException {
        this.server = server;
        Path user = server.getParent().getParent();
        this.environment = new HashMap<>(environment);
        this.environment.put("WLP_USER_DIR", user.toString());
        program = Stream.concat(Stream.of(user.resolveSibling("bin")),
                        Stream.of(environment.getOrDefault("PATH", "").split(":")).map(Path::of))
                .map(bin -> bin.resolve("server")).filter(Files::isRegularFile).findFirst()
                .orElseThrow(() -> new RefusedException("Put Liberty's bin on the path.")).toRealPath();
    }

    Path installation() {
        return program.getParent().getParent();
    }

    boolean isRunning() throws IOException, InterruptedException {
        if (!Files.exists(server.resolve("server.xml"))) {
            return false;
        }
        ChildProcess.Result status = run(environment, "status");
        if (status.exitCode() > 1) {
            throw new IOException("Liberty cannot tell whether the server runs:\n" + status.output().strip());
        }
        return status.exitCode() == 0;
    }

    /** The command gives up after 30 seconds, which a port may need for its deliveries. */
    void stop() throws IOException, InterruptedException, RefusedException {
        long deadline = System.nanoTime() + LONGEST_STOP.toNanos();
        ChildProcess.Result result = run(environment, "stop");
        while (result.exitCode() > 1 && isRunning()) {
            if (System.nanoTime() - deadline > 0) {
                result.orRefuse("Liberty does not stop");
            }
            Thread.sleep(Duration.ofSeconds(2).toMillis());
        }
    }

    /** @param stored variables that the server must find in its own files, as at each later start */
    void start(Set<String> stored) throws IOException, InterruptedException, RefusedException {
        Map<String, String> others = new HashMap<>(environment);
        others.keySet().removeAll(stored);
        // Liberty's cache would keep the classes of a replaced adapter.
        ChildProcess.Result result = run(others, "start", "--clean");
        if (result.exitCode() != 0 && !isRunning()) {
            result.orRefuse("Liberty does not start");
        }
    }

    private ChildProcess.Result run(Map<String, String> variables, String action, String... options)
            throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(program.toString(), action, server.getFileName().toString()));
        words.addAll(List.of(options));
        return ChildProcess.run(words, variables, server);
    }
}
