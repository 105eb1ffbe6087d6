// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenForecast;
import io.github.backstop.port.management.SavedSettings;
import java.time.Duration;
import java.util.Optional;

/**
 * What a port does with a failing message, and what is saved for it. Both are empty if its adapter has stopped or
 * does not answer.
 */
public record PortConfiguration(Optional<OpenForecast> onFailure, Optional<SavedSettings> savedSettings) {

    public static final PortConfiguration UNKNOWN = new PortConfiguration(Optional.empty(), Optional.empty());

    /** @param maxAge of the queue manager's answer; a newer one costs a connection */
    public static PortConfiguration of(Ports ports, String port, Duration maxAge) {
        try {
            ListenerPortMXBean asked = ports.port(port);
            return new PortConfiguration(Optional.of(asked.forecast(maxAge.toMillis())),
                    Optional.of(asked.savedSettings()));
        } catch (PortRefusedException | NoSuchPortException silent) {
            return UNKNOWN;
        }
    }
}
