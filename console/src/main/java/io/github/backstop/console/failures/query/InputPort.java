// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.console.failures.SearchHit;
import io.github.backstop.console.failures.SearchHit.Whereabouts;
import io.github.backstop.console.retrying.RetryingMessages;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.WaitingMessage;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.port.failure.CauseLine;
import io.github.backstop.port.status.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a port, on all its servers, will do with the messages of its input queue. Not thread safe. */
final class InputPort {
    private static final int MOST_PER_SERVER = 1000;

    private final Fleet fleet;
    private final FleetPort port;
    private final Map<String, WaitingMessage> retrying = new LinkedHashMap<>();
    /** The exception of each message that has stopped it, by the message's id. */
    private final Map<String, String> stoppers = new HashMap<>();
    private final List<String> gaps = new ArrayList<>();
    /** Null until a hit needs it. */
    private Boolean selects;

    /** Asks the servers only if the port has failed messages. */
    InputPort(Fleet fleet, FleetPort port) {
        this.fleet = fleet;
        this.port = port;
        boolean stopped = port.conditions().stream().anyMatch(share -> share.condition().isDown());
        if (!port.isMissing() && (stopped || port.figures().retrying() > 0)) {
            gaps.addAll(new RetryingMessages(fleet).onEach(port.name(), (server, ports) -> ask(ports)));
        }
    }

    private void ask(Ports server) {
        server.find(name()).filter(PortView::hasMessageInItsWay)
                .ifPresent(view -> stoppers.put(view.lastFailedMessageId(), view.lastFailure()));
        if (port.figures().retrying() > 0) {
            server.listWaiting(name(), MOST_PER_SERVER).forEach(message -> retrying.put(message.messageId(), message));
        }
    }

    String name() {
        return port.name();
    }

    /** Returns a sentence for each server that could not be asked. */
    List<String> gaps() {
        return gaps;
    }

    /** Returns how many messages its beans had in hand, which no browse shows. */
    long delivering() {
        return port.figures().activeSessions();
    }

    List<String> retryingIds() {
        return List.copyOf(retrying.keySet());
    }

    /** Returns the exception that the port remembers of the message, or an empty string. */
    String failure(String id) {
        return retrying.containsKey(id) ? retrying.get(id).cause() : stoppers.getOrDefault(id, "");
    }

    /** The first list is limited, so a message beyond it has to be asked for. */
    boolean hasFailedOn(String id) {
        if (!retrying.containsKey(id) && port.figures().retrying() > MOST_PER_SERVER) {
            new RetryingMessages(fleet).onEach(name(), (server, ports) -> ports.findWaiting(name(), "", id, false)
                    .forEach(message -> retrying.put(message.messageId(), message)));
        }
        return retrying.containsKey(id) || stoppers.containsKey(id);
    }

    /** @param id by which the port knows the message that has this exact name */
    SearchHit hit(PortQueues queues, String name, String id, Optional<Instant> expires) {
        Whereabouts state = Whereabouts.WAITING;
        Optional<Instant> due = Optional.empty();
        String next;
        if (stoppers.containsKey(id)) {
            state = Whereabouts.STOPPING_PORT;
            next = "It has stopped its port. Fix the cause and start the port, or move, skip or delete it.";
        } else if (retrying.containsKey(id) && retries()) {
            state = Whereabouts.RETRYING;
            due = Optional.of(Instant.parse(retrying.get(id).movesAt()));
            next = "Its port retries it, and moves it off the queue if it keeps failing.";
        } else if (retrying.containsKey(id)) {
            state = Whereabouts.RETRYING;
            next = "It has failed. Its retries wait, because " + obstacle() + ".";
        } else if (port.started() > 0 && port.conditions().stream().anyMatch(InputPort::delivers)) {
            next = "Its port delivers it in its turn" + (selects() ? ", if it matches the port's selector." : ".");
        } else {
            next = "It waits, because " + obstacle() + ".";
        }
        return new SearchHit(name, state, queues.queueManager(), queues.input().name(), name(), next, due, expires,
                CauseLine.exception(failure(id)).split(": ", 2)[0], "");
    }

    private static boolean delivers(FleetPort.Share share) {
        return share.condition().kind().delivers();
    }

    private boolean retries() {
        return port.started() > 0
                || port.conditions().stream().anyMatch(share -> share.condition().kind() == Condition.RETRYING);
    }

    private boolean selects() {
        if (selects == null) {
            selects = new Ports(fleet.mbeans()).hasSelector(name());
        }
        return selects;
    }

    private String obstacle() {
        Condition condition = port.worst().condition().kind();
        if (port.isMissing()) {
            return "no server runs its port";
        }
        return condition == Condition.RETRYING ? "its port keeps the order, and retries an earlier message"
                : "its port is " + condition.inSentence();
    }
}
