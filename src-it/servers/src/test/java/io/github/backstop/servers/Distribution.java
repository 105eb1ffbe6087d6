// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The zip that users install from. */
final class Distribution {

    private static final String NAME = "backstop-" + System.getProperty("servers.version");
    static final Path ZIP = Path.of("../../tools/distribution/target", NAME + "-dist.zip").toAbsolutePath();

    private Distribution() { }

    /** Unpacks the main zip below the directory, on a path with a space. */
    static Site unpack(Path directory, int mqPort) {
        new Command(directory, "unzip", "unzip", "-q", "-d", "my downloads", ZIP).run();
        return new Site(directory.resolve("my downloads").resolve(NAME), mqPort, List.of());
    }

    /** Adds the second zip to an unpacked main zip. */
    static void addExtras(Site unpacked) {
        new Command(unpacked.directory().getParent(), "unzip", "unzip", "-q", ZIP.resolveSibling(NAME + "-extras.zip"))
                .run();
    }

    /** Returns one of its files, with the port of this test's queue manager. */
    static String read(Site unpacked, String file) throws IOException {
        return Files.readString(unpacked.directory().resolve(file)).replace("1414", String.valueOf(unpacked.mqPort()));
    }
}
