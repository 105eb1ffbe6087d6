// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.common.FullHeap;
import io.github.backstop.common.privacy.Quoting;
import io.github.backstop.fleet.member.CommandRows.Command;
import io.github.backstop.fleet.member.CommandRows.Result;
import io.github.backstop.fleet.ports.CommandEffect;
import io.github.backstop.fleet.ports.FirstDeliveries;
import io.github.backstop.fleet.ports.NoSuchPortException;
import io.github.backstop.fleet.ports.PortCommand;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus.Scope;
import io.github.backstop.port.status.PortStatus.Wait;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Carries out commands and fleet-wide stops on this server's ports: each once, and those of one port in order. A stop
 * waits for deliveries, so each port gets a thread. Only the member's thread calls it.
 */
final class CommandRunner {
    private final Ports ports;
    private final Executor threads;
    private final Consumer<String> onResult;
    private final Map<Command, Result> results = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Void>> busy = new HashMap<>();
    private final Map<String, String> obeyedStops = new HashMap<>();
    private final Set<String> released = new HashSet<>();
    private Set<Command> begun = Set.of();

    /** @param onResult is told the port */
    CommandRunner(Ports ports, Executor threads, Consumer<String> onResult) {
        this.ports = ports;
        this.threads = threads;
        this.onResult = onResult;
    }

    /**
     * A fleet-wide stop acts once on each port, so that an operator can start the port on one server afterwards.
     *
     * @param views read before the stops
     */
    void obey(List<Command> open, Map<String, FleetStop> stops, List<PortView> views) {
        Set<String> deployed = views.stream().map(PortView::name).collect(Collectors.toSet());
        busy.values().removeIf(CompletableFuture::isDone);
        obeyedStops.keySet().retainAll(deployed);
        Set<String> commanded = open.stream().map(Command::port).collect(Collectors.toSet());
        stops.forEach((port, stop) -> {
            // An open command is never older than the stop.
            if (deployed.contains(port) && !stop.id().equals(obeyedStops.put(port, stop.id()))
                    && !commanded.contains(port) && mayRun(port)) {
                begin(new Command(stop.id(), port, PortCommand.STOP, stop.operator(), true));
            }
        });
        lift(views.stream().filter(port -> port.status().scope() == Scope.FLEET
                && port.condition() == Condition.STOPPED).map(PortView::name)
                .filter(port -> !stops.containsKey(port) && !commanded.contains(port)).toList());
        open.stream().filter(command -> !begun.contains(command)).forEach(this::begin);
        begun = Set.copyOf(open);
    }

    /** Reads the port again, because it may have started since the shared reading. */
    private boolean mayRun(String name) {
        return ports.find(name).filter(port -> port.mayStop() || port.status().awaits(Wait.RESTART)).isPresent();
    }

    /** A start of all servers sends no command to one that is down, or whose console has not joined yet. */
    private void lift(List<String> held) {
        released.retainAll(held);
        for (String port : held) {
            if (released.add(port)) {
                inTurn(port, () -> attempt(() -> {
                    ports.port(port).liftFleetStop("Backstop (the stop of all servers was lifted)");
                    return CommandEffect.of(ports.view(port));
                }));
            }
        }
    }

    private void begin(Command command) {
        inTurn(command.port(), () -> results.put(command, run(ports, command)));
    }

    private void inTurn(String port, Runnable action) {
        busy.put(port, busy.getOrDefault(port, CompletableFuture.completedFuture(null)).thenRunAsync(() -> {
            FullHeap.retrying(action).run();
            onResult.accept(port);
        }, threads));
    }

    static Result run(Ports ports, Command command) {
        return attempt(() -> {
            if (!command.isFleetStop()) {
                return command.verb().run(ports, command.port(), command.operator(), new FirstDeliveries());
            }
            ports.port(command.port()).stopWithFleet(command.operator());
            return CommandEffect.of(ports.view(command.port()));
        });
    }

    private static Result attempt(Supplier<CommandEffect> action) {
        try {
            CommandEffect effect = action.get();
            return new Result(Optional.of(effect), effect.text());
        } catch (NoSuchPortException undeployed) {
            return new Result(Optional.empty(), "the port is no longer deployed");
        } catch (RuntimeException refused) {
            return new Result(Optional.empty(), Quoting.sentenceOf(refused).plain());
        }
    }

    /** Returns the results that are not in the database yet. */
    Map<Command, Result> results() {
        return Map.copyOf(results);
    }

    void written(Map<Command, Result> written) {
        results.keySet().removeAll(written.keySet());
    }
}
