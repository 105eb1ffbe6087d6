// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.console.failures.queues.FailureQueue;
import io.github.backstop.console.failures.queues.PortDirectory;
import io.github.backstop.console.failures.queues.PortQueues;
import io.github.backstop.console.failures.queues.PortRoute;
import io.github.backstop.console.failures.queues.SessionGroup;
import io.github.backstop.console.jmx.PortRefusedException;
import io.github.backstop.console.ports.MemberView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the ports' backout and dead-letter queues. A port whose provider is down keeps those that it had. */
final class QueueDiscovery {
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private final PortDirectory ports;
    private final Map<String, PortQueues> known = new TreeMap<>();
    private final Denials denials = new Denials();
    private Instant expires = Instant.MIN;
    private volatile Map<String, String> problems = Map.of();
    private volatile Map<String, String> onlyMembers = Map.of();

    QueueDiscovery(PortDirectory ports) {
        this.ports = ports;
    }

    List<FailureQueue> discover(SessionGroup sessions, Instant now, boolean urgent) {
        List<String> names = ports.names();
        known.keySet().retainAll(names);
        boolean expired = now.isAfter(expires);
        Map<String, String> failed = new TreeMap<>();
        Map<String, String> groups = new TreeMap<>();
        for (String port : names) {
            List<MemberView> members = ports.members(port);
            members.stream().filter(member -> member.primary() && members.size() > 1)
                    .forEach(member -> groups.put(port, member.queueManager()));
            Optional<String> denial = denials.of(port, now).filter(problem -> !urgent);
            if (denial.isPresent()) {
                failed.put(port, denial.get());
                continue;
            }
            try {
                PortRoute route = ports.route(port);
                if (expired || !known.containsKey(port) || !known.get(port).route().equals(route)) {
                    known.put(port, sessions.of(route).describe(route));
                }
                failed.put(port, known.get(port).problem());
            } catch (PortRefusedException e) {
                failed.put(port, e.getMessage());
            }
            denials.ended(port, failed.get(port), now);
        }
        if (expired) {
            expires = now.plus(MAX_AGE);
        }
        problems = failed;
        onlyMembers = groups;
        return FailureQueue.of(known.values());
    }

    /** Returns, for each port that reads several queue managers, the one whose queues were found. */
    Map<String, String> onlyMembers() {
        return onlyMembers;
    }

    /** Returns, by port, why its queues may be missing; empty for a port without a problem. */
    Map<String, String> problems() {
        return problems;
    }
}
