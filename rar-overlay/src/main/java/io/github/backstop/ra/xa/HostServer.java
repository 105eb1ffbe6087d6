// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.ra.support.StateDirectory;
import java.nio.file.Path;
import java.util.Properties;

/**
 * What the branch completer needs to know about the application server.
 *
 * @param directory      where decisions survive a restart
 * @param retriesCommits whether its transaction manager is known to remember and repeat a commit that failed
 */
record HostServer(Path directory, boolean retriesCommits) {
    static HostServer of(Properties system) {
        return new HostServer(decisionsIn(StateDirectory.ofServer(system)),
                system.getProperty("com.sun.aas.instanceRoot") == null
                        && StateDirectory.ofWildFlyOrLiberty(system).isPresent());
    }

    static Path decisionsIn(Path stateDirectory) {
        return stateDirectory.resolve("transactions");
    }
}
