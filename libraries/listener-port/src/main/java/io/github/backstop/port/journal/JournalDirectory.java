// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.journal;

import io.github.backstop.platform.PayaraDirectory;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/** Finds the directory of the journal's files. A port looks there before the console is deployed. */
public final class JournalDirectory {
    private JournalDirectory() {
    }

    public static Path of(Properties system) {
        return ofThisServerAlone(system)
                .orElseGet(() -> Path.of(system.getProperty("user.home"), ".backstop", "journal")).toAbsolutePath();
    }

    /** Returns empty if the server has no lasting directory, and shares the default with the user's other servers. */
    public static Optional<Path> ofThisServerAlone(Properties system) {
        return Optional.ofNullable(system.getProperty("backstop.journal.directory")).map(String::strip).map(Path::of)
                .or(() -> Stream.of("com.sun.aas.instanceRoot", "jboss.server.data.dir", "server.output.dir")
                        .map(system::getProperty).filter(Objects::nonNull).findFirst()
                        .filter(root -> !PayaraDirectory.isTemporary(root))
                        .map(root -> Path.of(root, "backstop", "journal")));
    }
}
