// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

/**
 * A port on one server, as that server last reported it.
 *
 * @param stall why its messages do not flow there; usually empty
 */
public record ServerPort(FleetServer server, PortCondition condition, String reason, String stall,
        PortFigures figures) {
}
