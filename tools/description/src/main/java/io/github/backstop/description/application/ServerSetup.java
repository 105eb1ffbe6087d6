// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.util.Map;
import java.util.Optional;

/**
 * What a new server gets besides its resources.
 *
 * @param timeouts   of a transaction in seconds, for the servers whose setting is written
 * @param production whether the ports get the profile of that name
 */
public record ServerSetup(ServerRuntime runtime, Map<TargetServer, Integer> timeouts, boolean production) {

    public Optional<Integer> timeout(TargetServer server) {
        return Optional.ofNullable(timeouts.get(server));
    }
}
