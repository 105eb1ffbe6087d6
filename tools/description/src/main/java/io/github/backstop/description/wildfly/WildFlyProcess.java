// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The JVM of a running server. */
record WildFlyProcess(ProcessHandle handle, Launch launch) {
    private static final String MAIN_MODULE = "org.jboss.as.standalone";
    private static final String BASE = "-Djboss.server.base.dir=";

    /** @param base the server's directory, standalone */
    static Optional<WildFlyProcess> find(Path base) {
        return ProcessHandle.allProcesses().flatMap(handle -> of(handle, base).stream()).findFirst();
    }

    private static Optional<WildFlyProcess> of(ProcessHandle handle, Path base) {
        List<String> words = words(handle);
        int main = words.indexOf(MAIN_MODULE);
        if (main < 0) {
            return Optional.empty();
        }
        Path directory = realPath(proc(handle, "cwd")).orElse(base.getParent());
        List<String> options = new ArrayList<>(words.subList(main + 1, words.size()));
        Optional<String> lastBase = options.stream().filter(word -> word.startsWith(BASE)).reduce((one, last) -> last);
        if (lastBase.isEmpty() || !isSame(directory.resolve(lastBase.get().substring(BASE.length())), base)) {
            return Optional.empty();
        }
        // standalone.sh adds these itself
        options.removeIf(word -> word.isEmpty() || word.startsWith(BASE) || word.startsWith("-Djboss.home.dir="));
        return Optional.of(new WildFlyProcess(handle, new Launch(options, directory, words.subList(0, main))));
    }

    /** Java reads only the beginning of a command line from Linux, and WildFly's is longer. */
    static List<String> words(ProcessHandle handle) {
        return read(handle, "cmdline").map(text -> List.of(text.split("\0")))
                .orElseGet(() -> List.of(handle.info().arguments().orElse(new String[0])));
    }

    private static Path proc(ProcessHandle handle, String file) {
        return Path.of("/proc", String.valueOf(handle.pid()), file);
    }

    private static Optional<String> read(ProcessHandle handle, String file) {
        try {
            return Optional.of(new String(Files.readAllBytes(proc(handle, file)), StandardCharsets.UTF_8));
        } catch (IOException endedOrNotLinux) {
            return Optional.empty();
        }
    }

    private static Optional<Path> realPath(Path path) {
        try {
            return Optional.of(path.toRealPath());
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    static boolean isSame(Path one, Path other) {
        return realPath(one).orElse(one.normalize()).equals(realPath(other).orElse(other.normalize()));
    }

    /** A process that nobody has reaped counts as alive. Its empty command line is no sign, as an exec has one too. */
    static boolean runs(ProcessHandle handle) {
        return handle.isAlive() && !read(handle, "status").orElse("").contains("\nState:\tZ");
    }

    /** Returns null if the variable is not set. */
    String variable(String name) {
        return Stream.of(read(handle, "environ").orElse("").split("\0")).filter(entry -> entry.startsWith(name + "="))
                .findFirst().map(entry -> entry.substring(name.length() + 1)).orElse(null);
    }

    /** Returns the script that starts the JVM again when the server asks for it. */
    Optional<ProcessHandle> script() {
        return handle.parent()
                .filter(parent -> words(parent).stream().anyMatch(word -> word.endsWith("standalone.sh")));
    }

    /** Returns the unit of systemd that owns the server, unless this command runs in the same. */
    Optional<String> service() {
        return unit(handle).filter(unit -> !unit(ProcessHandle.current()).equals(Optional.of(unit)));
    }

    private static Optional<String> unit(ProcessHandle handle) {
        return read(handle, "cgroup").orElse("").lines().filter(line -> line.endsWith(".service")).findFirst()
                .map(line -> line.substring(line.lastIndexOf('/') + 1));
    }
}
