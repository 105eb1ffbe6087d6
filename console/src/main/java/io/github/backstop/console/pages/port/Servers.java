// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.fleet.member.FleetServer;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.platform.recovery.Orphans;
import java.util.List;

/**
 * The servers that a page covers.
 *
 * @param self    the one that made the page
 * @param problem why the others are missing; usually empty
 */
public record Servers(String self, List<FleetServer> all, String problem) {

    static Servers of(FleetView fleet) {
        return new Servers(fleet.self(), fleet.servers(), fleet.problem());
    }

    /** With one server, the pages do not speak of servers. */
    public boolean areSeveral() {
        return all.size() > 1;
    }

    /** Returns whether the port's Start and Stop cover all servers. */
    public boolean actEverywhere(PortRow row) {
        return areSeveral() || row.fleet().stoppedEverywhere().isPresent();
    }

    /** Returns a warning for each queue manager at which a server's recovery has left branches, or may have. */
    public List<String> orphanedBranches() {
        return all.stream().flatMap(server -> server.orphans().stream().filter(Orphans::needOperator)
                .map(orphans -> orphans.text(server.name()))).distinct().toList();
    }

    public long count(FleetServer.Presence presence) {
        return all.stream().filter(server -> server.presence() == presence).count();
    }

    public static String label(FleetServer server) {
        return switch (server.presence()) {
            case PRESENT -> "Present";
            case LEFT -> "Shut down";
            case GONE -> "Gone";
        };
    }

    public static String tone(FleetServer server) {
        return switch (server.presence()) {
            case PRESENT -> "good";
            case LEFT -> "idle";
            case GONE -> "bad";
        };
    }
}
