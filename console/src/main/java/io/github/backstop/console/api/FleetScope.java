// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.fleet.internal.jmx.PortRefusedException;
import io.github.backstop.fleet.internal.member.Fleet;
import io.github.backstop.fleet.internal.member.FleetServer;
import io.github.backstop.fleet.internal.member.FleetView;
import io.github.backstop.fleet.internal.ports.PortCommand;
import java.util.Locale;

/** Behind a proxy, a caller cannot tell which server it has reached. So answers name it, and actions need a scope. */
final class FleetScope {

    private FleetScope() {
    }

    /**
     * Names the one server that an answer covers; null if there is no other.
     *
     * @param forAll the command that covers all servers
     */
    static String notice(Fleet fleet, String forAll) {
        FleetView view = fleet.lastKnownServers();
        if (!view.problem().isEmpty()) {
            return ProgressHeaders.notice("This covers only the server %s. Without the database, no other can be "
                    + "reached: repeat it at each server's own address.", view.self());
        }
        long servers = count(view);
        return servers < 2 ? null : ProgressHeaders.notice("This covers only the server %s, of %d servers. "
                + "To cover all, use: %s", view.self(), servers, forAll);
    }

    /** Refuses a start or stop that names no server. Without the database, a stop can only mean this one. */
    static void requireForPort(Fleet fleet, PortCommand verb) {
        FleetView view = fleet.lastKnownServers();
        if (count(view) < 2 || (verb == PortCommand.STOP && !view.problem().isEmpty())) {
            return;
        }
        String word = verb.name().toLowerCase(Locale.ROOT);
        throw new PortRefusedException("Nothing was changed. There are " + count(view) + " servers, so say where to "
                + word + ": on all with " + word + "-everywhere, on one with --server NAME (server=NAME), or on "
                + view.self() + ", which has answered, with --this-server (scope=server).");
    }

    /**
     * Refuses a selection that names no port, queue or scope, if it could mean more than this server's ports.
     *
     * @param all false for conditions, which are refused only if another server has further ports
     */
    static void requireForSelection(Fleet fleet, boolean all) {
        FleetView view = fleet.lastKnownServers();
        if (count(view) > 1 && (all || !fleet.hasEveryPort())) {
            throw new PortRefusedException("Nothing was done. There are " + count(view) + " servers, so say whose "
                    + "ports are meant: those of all with --fleet (scope=fleet), or those of " + view.self()
                    + ", which has answered, with --this-server (scope=server).");
        }
    }

    /** A server that has gone counts, because it may still consume, unless it has been started again. */
    private static long count(FleetView view) {
        return view.servers().stream().filter(FleetServer::answers).count() + FleetServer.gone(view.servers()).size();
    }
}
