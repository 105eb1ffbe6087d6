// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.adminit;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Debian's PostgreSQL, in a directory of its own and on the loopback address. */
final class Postgres implements AutoCloseable {

    /** PostgreSQL refuses to run as root. */
    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

    private final Path directory = Files.createTempDirectory("backstop-postgres");
    private final int port = FreePorts.one();
    private Program server;

    Postgres() throws IOException {
        if (ROOT) {
            Files.setOwner(directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        run("initdb", "--username=backstop", "--auth=trust", "--no-sync", "--locale=C", "--encoding=UTF8")
                .awaitSuccess();
    }

    int port() {
        return port;
    }

    void start() throws IOException {
        server = run("postgres", "-h", "127.0.0.1", "-p", port, "-k", "", "-F");
        server.awaitReady("ready to accept connections");
    }

    void stop() throws IOException {
        try (Program ending = server) {
            server = null;
            if (ending != null) {
                run("pg_ctl", "stop", "--mode=immediate").awaitSuccess();
            }
        }
    }

    private Program run(String name, Object... arguments) throws IOException {
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            Path program = versions.map(version -> version.resolve("bin").resolve(name)).filter(Files::exists)
                    .max(Comparator.naturalOrder()).orElseThrow(() -> new IOException("apt-get install postgresql"));
            return new Program(Files.createTempFile(directory, name, ".log"), Map.of(),
                    Stream.<List<?>>of(ROOT ? List.of("runuser", "-u", "postgres", "--") : List.of(),
                            List.of(program, "-D", "data"), List.of(arguments)).flatMap(List::stream).toArray());
        }
    }

    @Override
    public void close() throws IOException {
        stop();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
