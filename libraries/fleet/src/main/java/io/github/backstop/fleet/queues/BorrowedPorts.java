// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.ports.OtherPorts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The ports of other servers, or of none, whose queues this one indexes too, because a request has asked for them. That
 * is slower than for its own, so each is borrowed only for a while. Thread safe.
 */
public final class BorrowedPorts {
    private static final Duration KEPT = Duration.ofMinutes(15);

    private final PortDirectory ports;
    private final OtherPorts others;
    private final Map<String, Instant> until = new ConcurrentHashMap<>();

    BorrowedPorts(PortDirectory ports, OtherPorts others) {
        this.ports = ports;
        this.others = others;
    }

    /** Returns true if the index has yet to read the port's queues. Throws if nothing reaches them. */
    public boolean borrow(String port) {
        if (ports.isOwn(port)) {
            return false;
        } else if (!others.standIns().containsKey(port)) {
            ports.requirePort(port);
        }
        return keep(port);
    }

    private boolean keep(String port) {
        return until.put(port, Instant.now().plus(KEPT)) == null;
    }

    /** The same for a request that does not tell which port it concerns. */
    public boolean borrowAll() {
        boolean added = false;
        for (String port : Stream.concat(elsewhere().stream(), others.standIns().keySet().stream()).toList()) {
            added |= keep(port);
        }
        return added;
    }

    /** Returns the ports that only other servers have, borrowed or not. */
    public List<String> elsewhere() {
        return others.portsElsewhere().stream().filter(port -> !ports.isOwn(port)).toList();
    }

    /** Returns a sentence for each part of the fleet that cannot be borrowed from. */
    public List<String> gaps() {
        return others.gaps();
    }

    /** Returns whether the queue is in the index only for borrowed ports. */
    public boolean areAllUsersOf(FailureQueue queue) {
        return queue.users().stream().map(PortQueues::port).allMatch(until::containsKey);
    }

    /** Returns the ports whose queues belong in the index. */
    public List<String> withOwn() {
        until.values().removeIf(Instant.now()::isAfter);
        until.keySet().removeIf(port -> ports.isOwn(port) || !ports.isReachable(port));
        return Stream.concat(ports.names().stream(), until.keySet().stream()).distinct().sorted().toList();
    }
}
