// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import io.github.backstop.description.server.RefusedException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code install} needs from Backstop's console on the server. Each method throws {@link IOException} if the
 * console does not answer, and {@link RefusedException} if it says no.
 */
public interface PortConsole {

    /** How a port is, as far as an installation cares. */
    enum Health {
        /** It delivers, or somebody has stopped it on purpose. */
        GOOD,
        /** It is starting, waits for an outage to end, or its deliveries fail. */
        UNSETTLED,
        /** A failure has stopped it. */
        STOPPED,
        /** It does not accept its settings. */
        REFUSED,
        /** The server has run it before, and does not now. */
        MISSING
    }

    /** @param text its condition, with the reason */
    record PortState(Health health, String text) {

        boolean isDeployed() {
            return health != Health.MISSING && health != Health.REFUSED;
        }
    }

    /** Returns the ports of this server, by name. */
    Map<String, PortState> ports() throws IOException, InterruptedException, RefusedException;

    /** Returns the durable subscription that a deployed port reads, if any. */
    Optional<Subscription> subscription(String port) throws IOException, InterruptedException, RefusedException;

    /** Puts the port's saved settings in force, on this server alone. */
    void apply(String port) throws IOException, InterruptedException, RefusedException;

    void retire(String port) throws IOException, InterruptedException, RefusedException;
}
