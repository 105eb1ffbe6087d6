// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The distribution's set-up files, and those of a team that configures WildFly or Liberty by hand. */
final class SetupFiles {
    /** From the zip, because the build completes them. */
    static final Path SHIPPED = unpack();
    private static final Path BY_HAND = Path.of("src/test/resources/setup");

    private SetupFiles() { }

    private static Path unpack() {
        try {
            Path directory = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "setup");
            new Command(directory, "unzip", "unzip", "-q", Distribution.ZIP, "*/setup/*").run();
            return directory.resolve("backstop-" + System.getProperty("servers.version")).resolve("setup");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** @param name such as {@code production/wildfly.cli} */
    static Path path(String name) {
        return (Files.exists(BY_HAND.resolve(name)) ? BY_HAND : SHIPPED).resolve(name);
    }

    /** Adds the team's files to an unpacked distribution. An earlier release has them already. */
    static void addOwn(Path home) throws IOException {
        try (Stream<Path> files = Files.list(BY_HAND.resolve("production"))) {
            for (Path file : files.toList()) {
                Path copy = home.resolve("setup/production").resolve(file.getFileName().toString());
                if (Files.notExists(copy)) {
                    Files.copy(file, copy);
                }
            }
        }
    }
}
