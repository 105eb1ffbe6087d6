// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.check;

import io.github.backstop.fleet.member.FleetServer;

/** A port on one server. */
record CheckedPort(String name, FleetServer server) {
}
