// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetServer;
import io.github.backstop.fleet.ports.NoSuchPortException;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.management.SavedSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Finds saved settings that are not in force. Each port costs a JNDI lookup, or a call of another server. */
final class PendingSettings {
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final Ports ports;
    private final Fleet fleet;
    // These two are apart, so that a silent server does not hide this one's ports.
    private final RecentAnswer<Map<String, SavedSettings>> here = new RecentAnswer<>(Map.of());
    private final RecentAnswer<Map<String, SavedSettings>> elsewhere = new RecentAnswer<>(Map.of());
    private final Map<String, RecentAnswer<String>> serverByPort = new ConcurrentHashMap<>();

    PendingSettings(Ports ports, Fleet fleet) {
        this.ports = ports;
        this.fleet = fleet;
    }

    /** Returns them by port, as last read on one of its servers. Never waits. */
    Map<String, SavedSettings> byPort(List<FleetPort> all, Set<String> own) {
        List<String> others = all.stream().map(FleetPort::name).filter(name -> !own.contains(name)).toList();
        Map<String, SavedSettings> found = new HashMap<>(here.latest(() -> read(own)));
        if (!others.isEmpty()) {
            found.putAll(elsewhere.latest(() -> read(others)));
        }
        return found;
    }

    /**
     * Returns the id of the first of these servers that has some for the port, or an empty string.
     *
     * @param fresh whether to wait a moment for their answers
     */
    String firstServer(String port, List<FleetServer> servers, boolean fresh) {
        Supplier<String> question = () -> servers.stream().filter(one -> read(fleet.portsOn(one), port).isPresent())
                .map(FleetServer::id).findFirst().orElse("");
        RecentAnswer<String> answer = serverByPort.computeIfAbsent(port, any -> new RecentAnswer<>(""));
        return fresh ? answer.fresh(question, PATIENCE) : answer.latest(question);
    }

    private Map<String, SavedSettings> read(Collection<String> names) {
        Map<String, SavedSettings> found = new HashMap<>();
        names.forEach(name -> read(ports, name).ifPresent(saved -> found.put(name, saved)));
        return found;
    }

    private static Optional<SavedSettings> read(Ports server, String port) {
        try {
            return Optional.of(server.port(port).savedSettings()).filter(SavedSettings::differs);
        } catch (PortRefusedException | NoSuchPortException | JournalUnavailableException silent) {
            return Optional.empty();
        }
    }
}
