// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.support;

import io.github.backstop.platform.PayaraDirectory;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** Where the adapter keeps what must survive a crash, if {@code stateDirectory} is not set. */
public final class StateDirectory {

    private StateDirectory() { }

    public static Path ofServer(Properties system) {
        return Optional.ofNullable(system.getProperty("com.sun.aas.instanceRoot"))
                .filter(root -> !PayaraDirectory.isTemporary(root)).or(() -> ofWildFlyOrLiberty(system))
                .map(root -> Path.of(root, "backstop"))
                .orElseGet(() -> Path.of(system.getProperty("user.home"), ".backstop"));
    }

    public static Optional<String> ofWildFlyOrLiberty(Properties system) {
        return Optional.ofNullable(
                system.getProperty("jboss.server.data.dir", system.getProperty("server.output.dir")));
    }
}
