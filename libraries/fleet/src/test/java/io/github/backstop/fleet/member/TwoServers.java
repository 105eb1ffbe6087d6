// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static io.github.backstop.fleet.member.ServerWithPort.PORT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.fleet.member.StopRules.Step;
import io.github.backstop.fleet.member.StopRules.Stop;
import io.github.backstop.fleet.ports.PortCommand;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.PortStatus.Scope;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Takes steps on two real ports, and compares them with the {@link StopRules} after each. */
abstract class TwoServers implements AutoCloseable {
    final StopRules rules = new StopRules();
    private final List<ServerWithPort> servers;
    private final List<Step> taken = new ArrayList<>();

    TwoServers(Path directory) {
        servers = List.of(new ServerWithPort("a", directory), new ServerWithPort("b", directory));
    }

    abstract void boot(ServerWithPort server) throws Exception;

    abstract void shutDown(ServerWithPort server);

    abstract void everywhere(ServerWithPort from, PortCommand verb);

    /** Lets the running servers read the database, or find it down, and then makes the comparison. */
    abstract void settle(Runnable comparison);

    void take(Step step) throws Exception {
        ServerWithPort server = servers.get(step.server());
        taken.add(step);
        rules.take(step);
        servers.forEach(each -> each.openedConsumer = false);
        switch (step.action()) {
            case STOP -> server.ports.port(PORT).stop("vera");
            case START -> server.ports.port(PORT).start("vera");
            case POISON -> server.deliverPoison();
            case STOP_EVERYWHERE -> everywhere(server, PortCommand.STOP);
            case START_EVERYWHERE -> everywhere(server, PortCommand.START);
            case SHUT_DOWN -> shutDown(server);
            case BOOT -> boot(server);
            case OUTAGE, DATABASE_BACK -> { }
        }
        settle(() -> running().forEach(this::compare));
    }

    private void compare(ServerWithPort server) {
        Stop expected = rulesOf(server).stop;
        PortStatus status = server.ports.view(PORT).status();
        Stop actual = status.isStarted() ? Stop.NONE
                : status.scope() == Scope.FLEET ? Stop.FLEET : Stop.valueOf(status.stoppedBy().name());
        assertThat(actual).as("%s after %s", server.name, taken).isEqualTo(expected);
        assertThat(server.saved().map(left -> left.byFleet() ? Stop.FLEET : Stop.valueOf(left.by().name()))
                .orElse(Stop.NONE)).as("saved on %s after %s", server.name, taken).isEqualTo(rulesOf(server).saved);
        assertThat(expected != Stop.NONE && server.openedConsumer).as("%s ran for a moment after %s", server.name,
                taken).isFalse();
    }

    private StopRules.Server rulesOf(ServerWithPort server) {
        return rules.servers.get(servers.indexOf(server));
    }

    List<ServerWithPort> running() {
        return servers.stream().filter(server -> rulesOf(server).up).toList();
    }

    @Override
    public void close() {
        running().forEach(this::shutDown);
    }
}
