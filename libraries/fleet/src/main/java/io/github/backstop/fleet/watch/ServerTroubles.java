// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.member.Diagnosis;
import io.github.backstop.fleet.member.FleetServer;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.member.GoneServers;
import io.github.backstop.fleet.watch.Trouble.Kind;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The {@link Troubles} of servers that have fallen silent. */
final class ServerTroubles {
    /** It counts only while the journal answers, so that the others have time to reconnect after its restart. */
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private ServerTroubles() {
    }

    /** Judges each server that is listed. The gone come first, because an earlier run may be listed too. */
    static List<Trouble> seen(FleetView view) {
        return Stream.concat(FleetServer.gone(view.servers()).stream().map(ServerTroubles::gone),
                view.servers().stream().map(ServerTroubles::returned)).toList();
    }

    private static Trouble returned(FleetServer server) {
        Trouble end = Trouble.end(key(server), "Server " + server.name() + " has returned.");
        if (!server.mayUseXa()) {
            return end;
        }
        return end.adding("Check that it has the same transaction log, or messages may stay locked.");
    }

    static Trouble unwatched(Trouble.Key key, Alert alert) {
        Trouble end = Trouble.end(key, "Server " + key.subject() + " has not returned, and is no longer watched.");
        if (alert.actions().equals(List.of(GoneServers.WITHOUT_XA))) {
            return end;
        }
        return end.adding("Messages of its unfinished transactions may stay locked. Unless those were settled by hand, "
                + "start a server with its transaction log.");
    }

    private static Trouble gone(FleetServer server) {
        Diagnosis diagnosis = GoneServers.diagnosis(server);
        return new Trouble(key(server), true, "", diagnosis.text(), "", 0).advising(diagnosis.code()).after(SILENCE);
    }

    private static Trouble.Key key(FleetServer server) {
        return new Trouble.Key(Kind.SERVER_GONE, server.name());
    }
}
