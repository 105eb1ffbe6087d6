// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.port.internal.platform.PayaraDirectory;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * What the branch completer needs to know about the application server.
 *
 * @param directory      where decisions survive a restart
 * @param retriesCommits whether its transaction manager is known to remember and repeat a commit that failed
 */
record HostServer(Path directory, boolean retriesCommits) {
    static HostServer of(Properties system) {
        Optional<String> wildFlyOrLiberty = Optional.ofNullable(
                system.getProperty("jboss.server.data.dir", system.getProperty("server.output.dir")));
        Optional<String> payara = Optional.ofNullable(system.getProperty("com.sun.aas.instanceRoot"));
        Path base = payara.filter(root -> !PayaraDirectory.isTemporary(root)).or(() -> wildFlyOrLiberty)
                .map(root -> Path.of(root, "backstop"))
                .orElseGet(() -> Path.of(system.getProperty("user.home"), ".backstop"));
        return new HostServer(decisionsIn(base), payara.isEmpty() && wildFlyOrLiberty.isPresent());
    }

    static Path decisionsIn(Path stateDirectory) {
        return stateDirectory.resolve("transactions");
    }
}
