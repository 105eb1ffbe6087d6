// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.console.text.RefusedRequestException;
import io.github.backstop.console.text.Wording;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetServer;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.ports.PortCommand;
import java.util.Locale;

/** Behind a proxy, a caller cannot tell which server it has reached. So answers name it, and actions need a scope. */
final class FleetScope {

    private static final Wording ALL_SERVERS = with("scope=fleet", "--fleet");
    private static final Wording ONE_SERVER = with("server=NAME", "--server NAME");
    private static final Wording THIS_SERVER = new Wording(", with scope=server", ", with --this-server", "");
    private static final Wording RELOAD = new Wording("", "", " Reload the page to choose.");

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
        Wording everywhere = with(word + "-everywhere", word + "-everywhere");
        throw new RefusedRequestException("Nothing was changed. There are %d servers, so say where to %s: on all%s, "
                + "on one%s, or on %s, which has answered%s.%s", count(view), word, everywhere, ONE_SERVER, view.self(),
                THIS_SERVER, RELOAD);
    }

    /**
     * Refuses a selection that names no port, queue or scope, if it could mean more than this server's ports.
     *
     * @param all false for conditions, which are refused only if another server has further ports
     */
    static void requireForSelection(Fleet fleet, boolean all) {
        FleetView view = fleet.lastKnownServers();
        if (count(view) > 1 && (all || !fleet.hasEveryPort())) {
            throw new RefusedRequestException("Nothing was done. There are %d servers, so say whose ports are meant: "
                    + "those of all%s, or those of %s, which has answered%s.%s", count(view), ALL_SERVERS, view.self(),
                    THIS_SERVER, RELOAD);
        }
    }

    private static Wording with(String parameter, String option) {
        return new Wording(" with " + parameter, " with " + option, "");
    }

    /** A server that has gone counts, because it may still consume, unless it has been started again. */
    private static long count(FleetView view) {
        return view.servers().stream().filter(FleetServer::answers).count() + FleetServer.gone(view.servers()).size();
    }
}
