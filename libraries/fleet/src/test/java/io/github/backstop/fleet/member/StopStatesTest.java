// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static io.github.backstop.fleet.member.ServerWithPort.PORT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.fleet.member.CommandRows.Command;
import io.github.backstop.fleet.member.StopRules.Action;
import io.github.backstop.fleet.member.StopRules.Step;
import io.github.backstop.fleet.ports.PortCommand;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stops and starts on two servers, on one thread and with the fleet's tables in memory. Consoles start first. */
@Isolated
class StopStatesTest {
    @TempDir
    private Path directory;

    /** The steps are taken on the first server, or with a star on the second. */
    @ParameterizedTest
    @ValueSource(strings = {"STOP_EVERYWHERE SHUT_DOWN *START_EVERYWHERE BOOT",
        "STOP_EVERYWHERE SHUT_DOWN *START_EVERYWHERE OUTAGE BOOT DATABASE_BACK",
        "STOP STOP_EVERYWHERE SHUT_DOWN *START_EVERYWHERE BOOT",
        "STOP_EVERYWHERE STOP SHUT_DOWN *START_EVERYWHERE BOOT",
        "POISON STOP_EVERYWHERE SHUT_DOWN BOOT SHUT_DOWN *START_EVERYWHERE OUTAGE BOOT DATABASE_BACK"})
    void aServerThatWasDownLosesOnlyTheFleetsStop(String steps) throws Exception {
        play(Stream.of(("BOOT *BOOT " + steps).split(" "))
                .map(step -> new Step(Action.valueOf(step.replace("*", "")), step.startsWith("*") ? 1 : 0)).toList());
    }

    @Test
    @Tag("console")
    void everyStepFromEveryStateFollowsTheRules() throws Exception {
        Set<String> reached = new HashSet<>();
        Queue<List<Step>> paths = new ArrayDeque<>(List.of(List.of()));
        while (!paths.isEmpty()) {
            List<Step> path = paths.remove();
            StopRules rules = play(path);
            if (reached.add(rules.state())) {
                rules.possibleSteps().forEach(next ->
                        paths.add(Stream.concat(path.stream(), Stream.of(next)).toList()));
            }
        }
        assertThat(reached).hasSize(443);
    }

    private StopRules play(List<Step> steps) throws Exception {
        try (TwoServers servers = new InMemory(Files.createTempDirectory(directory, "run"))) {
            for (Step step : steps) {
                servers.take(step);
            }
            return servers.rules;
        }
    }

    private static final class InMemory extends TwoServers {
        private final Map<ServerWithPort, CommandRunner> consoles = new HashMap<>();
        private final Map<ServerWithPort, Map<String, FleetStop>> kept = new HashMap<>();
        private Map<String, FleetStop> stops = Map.of();
        private int requests;

        InMemory(Path directory) {
            super(directory);
        }

        @Override
        void boot(ServerWithPort server) throws JMException {
            Map<String, FleetStop> known = rules.outage ? kept.getOrDefault(server, Map.of()) : stops;
            FleetMXBean console = port -> known.containsKey(port) ? known.get(port).operator() : "";
            ObjectName name = new ObjectName(FleetMXBean.NAME);
            ManagementFactory.getPlatformMBeanServer()
                    .registerMBean(new StandardMBean(console, FleetMXBean.class, true), name);
            try {
                server.deploy();
            } finally {
                ManagementFactory.getPlatformMBeanServer().unregisterMBean(name);
            }
            consoles.put(server, new CommandRunner(server.ports, Runnable::run, port -> { }));
        }

        @Override
        void shutDown(ServerWithPort server) {
            consoles.remove(server);
            server.undeploy();
        }

        @Override
        void everywhere(ServerWithPort from, PortCommand verb) {
            Command command = new Command("request " + ++requests, PORT, verb, "olga", verb == PortCommand.STOP);
            stops = command.isFleetStop() ? Map.of(PORT, new FleetStop(command.id(), "olga", Instant.EPOCH)) : Map.of();
            obey(List.of(command));
        }

        @Override
        void settle(Runnable comparison) {
            if (!rules.outage) {
                obey(List.of());
            }
            comparison.run();
        }

        private void obey(List<Command> open) {
            consoles.forEach((server, console) -> {
                kept.put(server, stops);
                console.obey(open, stops, server.ports.list());
            });
        }
    }
}
