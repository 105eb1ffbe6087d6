// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.member.FleetServer.Presence;
import io.github.backstop.fleet.member.SimulatedPort.Fault;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.state.PortIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;

/** One run of a server in virtual time. Its reports reach the others without the fleet's thread and tables. */
public final class SimulatedServer {
    public static final Duration QUIET = Duration.ofSeconds(45);
    private static final KnownPort KNOWN = new KnownPort(SimulatedPort.NAME, "", "ORDERS",
            new KnownPort.Queues("QM1", "ORDERS", "ORDERS", ""), 1, Optional.empty(), List.of());

    public final MBeanServer jmx = MBeanServerFactory.newMBeanServer();
    public final Ports ports = new Ports(jmx);
    public final KnownPorts known;
    public final SimulatedPort port = new SimulatedPort();
    /** Why it cannot reach its database; usually empty. */
    public String problem = "";
    private final String name;
    private final Collection<SimulatedServer> fleet;
    private final long deploysAt;
    private final long startsAt;
    private final Flow flow = new Flow(ports);
    private List<PortReport> reports = List.of();
    private Presence presence = Presence.PRESENT;
    private boolean running = true;
    private long seenAt;

    public SimulatedServer(String name, Collection<SimulatedServer> fleet, SharedDatabase database, long deploysAt,
            long startsAt) {
        this.name = name;
        this.fleet = fleet;
        this.deploysAt = deploysAt;
        this.startsAt = startsAt;
        known = new KnownPorts(jmx, database);
        known.refresh();
    }

    public void end(boolean crash) {
        presence = crash || !running ? presence : Presence.LEFT;
        running = false;
    }

    public boolean isRunning() {
        return running;
    }

    public void advance(long second, Fault fault) throws JMException {
        if (running) {
            seenAt = second;
            port.advance(second, fault, second < startsAt);
            if (second >= deploysAt && reports.isEmpty()) {
                jmx.registerMBean(port, new PortIdentity(SimulatedPort.NAME, "", "").objectName());
            }
            report();
            flow.sample(view(), QUIET, ports.readAt(Instant.ofEpochSecond(second)));
            report();
        } else if (presence == Presence.PRESENT && second - seenAt >= FleetRows.SILENCE.toSeconds()) {
            presence = Presence.GONE;
        }
    }

    private void report() {
        reports = ports.list().stream().map(flow::report).toList();
    }

    private PortReport named(PortReport own) {
        return new PortReport(own.port(), own.application(), own.destination(), own.condition(), own.reason(),
                own.stall(), own.flows(), own.figures(), 1, name, Map.of(name, own.doubts().get("")));
    }

    public FleetView view() {
        List<PortReport> all = Stream.concat(Stream.of(this), fleet.stream().filter(other -> !other.equals(this)))
                .filter(server -> server.presence == Presence.PRESENT)
                .flatMap(server -> server.equals(this) ? reports.stream() : server.reports.stream().map(server::named))
                .toList();
        List<FleetServer> servers = fleet.stream().map(server -> new FleetServer(server.name, server.name,
                server.presence, Instant.ofEpochSecond(server.seenAt), Releases.stored("", "", ""), List.of()))
                .toList();
        if (all.isEmpty()) {
            return new FleetView(name, servers, List.of(),
                    List.of(FleetPort.missing(KNOWN, Optional.empty(), List.of())), "");
        }
        return new FleetView(name, servers,
                List.of(FleetPort.of(all, Optional.empty(), Optional.of(KNOWN), List.of())), List.of(), problem);
    }
}
