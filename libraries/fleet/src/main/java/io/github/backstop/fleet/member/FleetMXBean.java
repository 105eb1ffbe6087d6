// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

/** What a port asks before its first start. It is registered once the console has tried to read the database. */
public interface FleetMXBean {
    String NAME = "io.github.backstop:type=Fleet";

    /** Returns who stopped the port on all servers, or an empty string. It never waits for the database. */
    String stoppedEverywhereBy(String port);
}
