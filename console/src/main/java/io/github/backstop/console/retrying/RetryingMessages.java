// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.retrying;

import io.github.backstop.common.log.Counted;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.member.ServerPort;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.status.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The messages that wait for a retry, on all servers. Each server has its own list, and they overlap. */
public record RetryingMessages(Fleet fleet) {

    /** Returns the ports that have some, or only the named one. */
    public List<FleetPort> ports(String name) {
        FleetView view = name.isEmpty() ? fleet.view() : fleet.view(new Ports(fleet.mbeans()).named(List.of(name)));
        return view.ports().stream()
                .filter(port -> port.figures().retrying() > 0 && (name.isEmpty() || port.name().equals(name))).toList();
    }

    /**
     * Has the chosen server, or else all, retry or move a group, and says how many each has taken on.
     *
     * @throws PortRefusedException if no message has the cause, or a server has not taken part
     */
    public String endWait(String port, Optional<String> chosen, String cause, Instant asOf, boolean move,
            String operator) {
        List<String> done = new ArrayList<>();
        BiConsumer<String, Ports> action = (server, ports) -> {
            int count = ports.endWaiting(port, cause, asOf, move, operator);
            if (count > 0) {
                done.add(Counted.messages(count) + (fleet.isShared() ? " on " + server : ""));
            }
        };
        List<String> gaps = new ArrayList<>();
        if (chosen.isPresent()) {
            action.accept(chosen.get(), fleet.portsOf(chosen, port));
        } else {
            gaps.addAll(onEach(port, action));
        }
        String outcome = done.isEmpty() ? "Nothing was changed" : promise(port, String.join(" and ", done), move);
        if (done.isEmpty() || !gaps.isEmpty()) {
            throw new PortRefusedException(outcome + ". " + (gaps.isEmpty()
                    ? "No message with the cause " + cause + " waits for a retry." : String.join(" ", gaps)));
        }
        return outcome;
    }

    /** Names no time, because deliveries that hang can hold every session. */
    public static String promise(String port, String messages, boolean move) {
        return port + " will " + (move ? "move " : "retry ") + messages + " when it has a free session";
    }

    /** Tells the servers that wait or have stopped at a message. One that misses this finds out on the queue. */
    public void removed(String port, String messageId) {
        fleet.recentPorts().changed(port);
        if (fleet.isShared() && fleet.servers(port).stream().anyMatch(RetryingMessages::mayBeAtMessage)) {
            onEach(port, (server, ports) -> ports.port(port).removedElsewhere(messageId));
        }
    }

    private static boolean mayBeAtMessage(ServerPort port) {
        return port.figures().retrying() > 0 || (port.condition().kind() == Condition.STOPPED
                && port.condition().isDown());
    }

    /** Returns a sentence for each server that may have such messages, and was left out. */
    public List<String> onEach(String port, BiConsumer<String, Ports> action) {
        List<String> gaps = new ArrayList<>();
        for (ServerPort one : fleet.servers(port)) {
            try {
                if (one.server().answers()) {
                    action.accept(one.server().name(), fleet.portsOn(one.server()));
                }
            } catch (PortRefusedException | NoSuchElementException | JournalUnavailableException refused) {
                gaps.add(port + " on " + one.server().name() + " was left out: " + refused.getMessage() + ".");
            }
        }
        if (!fleet.lastKnownServers().problem().isEmpty()) {
            gaps.add(port + " on other servers was left out, because they cannot be reached.");
        }
        return gaps;
    }
}
