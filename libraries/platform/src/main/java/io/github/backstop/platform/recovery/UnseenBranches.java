// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.backstop.platform.PayaraXaPools;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Tells whether a crashed Payara may have prepared branches that no gate of Backstop will list.
 *
 * @param directory that of the crash markers
 */
record UnseenBranches(Callable<PayaraXaPools> configuration, Path directory) {

    /** Returns why there may be some, or empty. */
    Optional<String> reason() {
        try {
            PayaraXaPools pools = configuration.call();
            if (!pools.foreign().isEmpty()) {
                return Optional.of("Backstop cannot list the branches of pool " + String.join(" or ", pools.foreign()));
            }
            return unclaimedMarker(pools).map(marker -> "no pool has the database of " + marker.getFileName());
        } catch (Exception | LinkageError e) {
            return Optional.of("the server's pools cannot be read (" + e + ")");
        }
    }

    /** A new host may spell a database's address differently. Its gate then finds no marker, and lists nothing. */
    private Optional<Path> unclaimedMarker(PayaraXaPools pools) throws IOException {
        try (DirectoryStream<Path> markers = Files.newDirectoryStream(directory, "*" + CrashMarker.OF_DATABASE)) {
            for (Path marker : markers) {
                if (CrashMarker.lines(marker).stream().map(line -> URLDecoder.decode(line, UTF_8))
                        .noneMatch(pools.databases()::contains)) {
                    return Optional.of(marker);
                }
            }
        }
        return Optional.empty();
    }
}
