// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** A PostgreSQL instance of the test's own, on the loopback address. */
final class PostgresServer {

    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

    /** PostgreSQL refuses to run as root. */
    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

    private final Path directory;
    private final int port;

    PostgresServer(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        port = FreePorts.one();
        if (ROOT) {
            Files.setOwner(directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        run("initdb", "--username=journal", "--auth=trust", "--no-sync", "--locale=C", "--encoding=UTF8");
    }

    void start() throws IOException, InterruptedException {
        run("pg_ctl", "start", "--log=server.log", "-o", "-h 127.0.0.1 -k '' -F -p " + port
                + " --default_transaction_isolation='repeatable read'");
    }

    void stop() throws IOException, InterruptedException {
        run("pg_ctl", "stop", "--mode=immediate");
    }

    DataSource dataSource() {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=journal");
        return source;
    }

    private void run(String program, String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(ROOT ? List.of("runuser", "-u", "postgres", "--") : List.of());
        Collections.addAll(words, locate(program), "-D", "data");
        Collections.addAll(words, arguments);
        Path output = Files.createTempFile(directory, program, ".log");
        int exit = new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start().waitFor();
        assertThat(exit).as(Files.readString(output)).isZero();
    }

    /** Debian keeps the programs off the PATH. */
    private static String locate(String program) throws IOException {
        try (Stream<Path> versions = Files.isDirectory(DEBIAN) ? Files.list(DEBIAN) : Stream.empty()) {
            return versions.map(version -> version.resolve("bin").resolve(program)).filter(Files::exists)
                    .map(Path::toString).max(Comparator.naturalOrder()).orElse(program);
        }
    }
}
