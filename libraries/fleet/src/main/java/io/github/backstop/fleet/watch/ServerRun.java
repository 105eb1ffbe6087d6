// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.platform.PayaraResync;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * One life of this server's JVM, which can outlast its consoles and adapters.
 *
 * @param recovering whether its transaction recovery has yet to end
 */
record ServerRun(String id, BooleanSupplier recovering) {

    static ServerRun current() {
        return new ServerRun(Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime()).toString(),
                PayaraResync::isUnfinished);
    }
}
