// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A row of the manual's table of differences from Spring's container. */
record StatedDifference(String when, boolean withConservative, List<String> mayDiffer) {
    static final String AUTO_FAILS = "A listener with `AUTO_ACKNOWLEDGE` or `DUPS_OK_ACKNOWLEDGE` fails";
    static final String UNTRANSACTED_SEND = "A listener that is not transacted sends on its `Session`";
    static final String CACHED_SESSION = "The container caches its sessions beside a transaction manager";
    static final String SYNCHRONIZING_MANAGER =
            "The container has a `JmsTransactionManager` with `transactionSynchronization` turned on";
    static final String STOPPED_SUBSCRIBER = "The application stops a non-durable subscriber";
    static final String HANDLER_WORKS = "An `ErrorHandler` sends or writes";
    static final String ANONYMOUS_REFUSED = "MQ refuses a send of a producer that has no destination";
    static final String LATE_USE = "A callback uses the `Session` after the container's database transaction";

    static List<StatedDifference> all() throws IOException {
        return Files.readAllLines(Path.of("../../docs/reference/spring-boot.md")).stream()
                .dropWhile(line -> !line.endsWith("| May differ |")).skip(2).takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split(" ?\\| ?"))
                .map(cells -> new StatedDifference(cells[1], cells[3].equals("yes"), List.of(cells[4].split(", "))))
                .toList();
    }
}
