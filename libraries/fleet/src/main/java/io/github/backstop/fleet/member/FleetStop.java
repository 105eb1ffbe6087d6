// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import java.time.Instant;

/** A stop that covers all servers, also those that start later. */
public record FleetStop(String id, String operator, Instant at) {
}
