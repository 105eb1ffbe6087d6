// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.ports.NoSuchPortException;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies a port's saved settings on one server at a time, so that the others keep delivering. It uses calls and no
 * stored command, so a server that answers late cannot apply them out of turn.
 */
public record RollingApply(Fleet fleet, String port, String operator) {

    /** @param server a name or an id */
    public String on(String server) {
        return port + " on " + server + ": "
                + fleet.portsOf(Optional.of(server), port).port(port).applySettings(operator);
    }

    public String here() {
        return port + ": " + fleet.portsOf(Optional.empty(), port).port(port).applySettings(operator);
    }

    /** @throws PortRefusedException at the first server that fails, with what has been done until then */
    public String everywhere() {
        String unreachable = fleet.view(List.of()).problem();
        if (!unreachable.isEmpty()) {
            throw new PortRefusedException("Nothing was changed, because the other servers cannot be reached. Name "
                    + "each server on its own console. " + unreachable);
        }
        List<FleetServer> all = fleet.servers(port).stream().map(ServerPort::server).toList();
        // This server goes last, so that its page shows the change as pending until all have it.
        List<FleetServer> present = all.stream().filter(FleetServer::answers)
                .sorted(Comparator.comparing(fleet::isSelf)).toList();
        if (present.isEmpty()) {
            throw new NoSuchPortException(port);
        }
        StringJoiner report = new StringJoiner("\n");
        for (int i = 0; i < present.size(); i++) {
            String subject = port + (all.size() == 1 ? "" : " on " + present.get(i).name()) + ": ";
            try {
                report.add(subject + fleet.portsOn(present.get(i)).port(port).applySettings(operator));
            } catch (PortRefusedException | NoSuchPortException | JournalUnavailableException failed) {
                report.add(subject + (failed instanceof NoSuchPortException ? "It is no longer deployed."
                        : failed.getMessage()));
                throw new PortRefusedException(report + listed("Not tried: ", present.stream().skip(i + 1L)));
            }
        }
        return report + listed("Gone, and not reached: ",
                all.stream().filter(server -> server.presence() == FleetServer.Presence.GONE));
    }

    private static String listed(String label, Stream<FleetServer> servers) {
        String names = servers.map(FleetServer::name).collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : "\n" + label + names + ".";
    }
}
