// SPDX-License-Identifier: Apache-2.0
package example.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A PostgreSQL server of the test's own, from Debian's package or the PATH. */
final class Postgres {
    private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
    private static final boolean ROOT = "root".equals(System.getProperty("user.name"));

    final int port = Shop.freePort();
    private final Path directory;
    private boolean running;

    Postgres(Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        if (ROOT) {
            Files.setOwner(directory,
                    directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("postgres"));
        }
        run("initdb", "--username=shop", "--auth=trust", "--no-sync", "--locale=C", "--encoding=UTF8");
        start();
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=shop";
    }

    void start() throws IOException, InterruptedException {
        run("pg_ctl", "start", "--log=server.log", "-o", "-h 127.0.0.1 -k '' -F -p " + port);
        running = true;
    }

    void stop() throws IOException, InterruptedException {
        if (running) {
            run("pg_ctl", "stop", "--mode=immediate");
        }
        running = false;
    }

    private void run(String program, String... arguments) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(ROOT ? List.of("runuser", "-u", "postgres", "--") : List.of());
        try (Stream<Path> versions = Files.isDirectory(DEBIAN) ? Files.list(DEBIAN) : Stream.empty()) {
            words.add(versions.map(version -> version.resolve("bin").resolve(program).toString())
                    .max(Comparator.naturalOrder()).orElse(program));
        }
        words.addAll(List.of("-D", "data"));
        words.addAll(List.of(arguments));
        Path output = Files.createTempFile(directory, program, ".log");
        int exit = new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start().waitFor();
        assertThat(exit).as(Files.readString(output)).isZero();
    }
}
