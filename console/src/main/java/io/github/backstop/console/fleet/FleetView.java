// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.fleet;

import java.util.List;

/**
 * The fleet at one moment.
 *
 * @param self    the name of the server that answers
 * @param servers by name
 * @param ports   by name
 * @param problem why only this server is shown; empty if the view is complete
 */
public record FleetView(String self, List<FleetServer> servers, List<FleetPort> ports, String problem) {
}
