// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.management.ScannedMessage;
import java.util.List;
import java.util.Set;

/** Searches an input queue, which several ports may share. */
final class InputPass extends QueuePass {
    /** The id by which the ports know a message, and the exceptions that they remember of it. */
    private record AtPorts(String id, List<String> failures) {
    }

    private final List<InputPort> ports;
    private final Set<String> failedAndSeen;

    /** @param failedAndSeen gets the ids of the messages that a port remembers and the queue has shown */
    InputPass(Search search, PortQueues reader, QueueSession session, List<InputPort> ports,
            Set<String> failedAndSeen) {
        super(search, reader, session, reader.input().name());
        this.ports = ports;
        this.failedAndSeen = failedAndSeen;
    }

    @Override
    void examine(List<ScannedMessage> batch) {
        boolean hidden = ports.stream().anyMatch(port -> Privacy.ofThisServer().hides(port.name()));
        for (ScannedMessage message : batch) {
            AtPorts known = atPorts(message);
            String id = known.id();
            if (!known.failures().isEmpty()) {
                failedAndSeen.add(id);
            }
            if (matches(message, hidden) || known.failures().stream().anyMatch(search.exceptions()::matchesChain)) {
                InputPort port = ports.stream().filter(one -> one.hasFailedOn(id)).findFirst().orElse(ports.get(0));
                found(port.hit(reader, message.name(), id, expiry(message)), message, hidden);
            } else if (message.unsearched() && !hidden) {
                leaveOut(message);
            }
        }
    }

    /** A port reports its failures by MsgId alone. A healthy twin keeps its long id, by which no port knows it. */
    private AtPorts atPorts(ScannedMessage message) {
        // Behind a wrapped adapter, a resent copy reports its original's id, and has its own as its name.
        if (reader.route().wrapped()) {
            return ask(message.name());
        }
        AtPorts byMsgId = ask(IdSearch.whole(message.name()));
        return !byMsgId.failures().isEmpty() && search.exceptions().onlyTwinHasFailed(message) ? ask(message.name())
                : byMsgId;
    }

    private AtPorts ask(String id) {
        return new AtPorts(id, ports.stream().map(port -> port.failure(id)).filter(text -> !text.isEmpty()).toList());
    }
}
