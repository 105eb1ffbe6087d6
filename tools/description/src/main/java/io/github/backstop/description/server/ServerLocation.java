// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What the user has said about the server.
 *
 * @param startOptions for the server's start script
 * @param environment  of the command, for its child processes
 * @param progress     takes a line for the user, and hides the secrets in it
 */
public record ServerLocation(Optional<Path> directory, List<String> startOptions, Map<String, String> environment,
        Consumer<String> progress) {

    @Override
    public String toString() {
        return directory.map(Path::toString).orElse("the default server");
    }
}
