// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The distribution that upgrades begin with. */
final class LastRelease {
    static final String VERSION = "0.14.0";
    private static final String COMMIT = "704c80b1f";

    private LastRelease() { }

    /** Builds it from the git history, and keeps it for later runs. Tests in other JVMs wait meanwhile. */
    static Path zip() throws IOException {
        Path sources = Files.createDirectories(Path.of(System.getProperty("servers.target"), "release-" + COMMIT));
        Path zip = sources.resolve("tools/distribution/target/backstop-" + VERSION + "-dist.zip");
        try (FileChannel building = FileChannel.open(sources.resolve("build.lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            building.lock();
            if (!Files.exists(zip)) {
                new Command(sources, "build", "bash", "-eo", "pipefail", "-c", "git -C \"$0\" archive " + COMMIT
                        + " | tar -x; mvn -B -ntp package -Dmaven.test.skip -pl tools/distribution -am",
                        Path.of("../..").toAbsolutePath()).with(CurrentJava.ENVIRONMENT).run();
            }
        }
        return zip;
    }
}
