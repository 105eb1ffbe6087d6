// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.fleet.ports.MemberView;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.QueueReadings;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.SessionGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the ports' backout and dead-letter queues. A port whose provider is down keeps those that it had. */
final class QueueDiscovery {
    private static final Duration MAX_AGE = Duration.ofSeconds(30);
    /** While the queue watch finds the same queues. It does not see a BOQNAME that backoutRequeueQueue overrides. */
    private static final Duration MAX_WATCHED_AGE = Duration.ofMinutes(30);

    /** @param watched the queues that the watch had found by then */
    private record Described(PortQueues queues, List<String> watched, Instant at) {
    }

    private final PortDirectory ports;
    /** By port and {@link PortRoute#member}. */
    private final Map<String, Map<String, Described>> known = new TreeMap<>();
    private final Denials denials = new Denials();
    private Instant expires = Instant.MIN;
    private volatile Map<String, String> problems = Map.of();

    QueueDiscovery(PortDirectory ports) {
        this.ports = ports;
    }

    List<PortQueues> discover(SessionGroup sessions, QueueReadings readings, Instant now, boolean urgent) {
        List<String> names = ports.borrowed().withOwn();
        known.keySet().retainAll(names);
        boolean expired = now.isAfter(expires);
        Map<String, String> failed = new TreeMap<>();
        for (String port : names) {
            try {
                if (expired || urgent || !known.containsKey(port)) {
                    ports.refreshMembers(port);
                }
                List<PortRoute> routes = ports.routes(port);
                Map<String, Described> members = known.computeIfAbsent(port, any -> new TreeMap<>());
                members.keySet().retainAll(routes.stream().map(PortRoute::member).toList());
                Stream<String> neverSeen = ports.members(port).stream()
                        .filter(member -> member.queueManagerId().isEmpty()).map(MemberView::noAnswer);
                failed.put(port, Stream.concat(routes.stream().map(route -> denials.of(port + route.member(), now)
                                .filter(problem -> !urgent)
                                .orElseGet(() -> describe(route, sessions, readings, now, urgent))),
                        neverSeen).filter(problem -> !problem.isEmpty()).distinct().collect(Collectors.joining("; ")));
            } catch (PortRefusedException e) {
                failed.put(port, e.getMessage());
            }
        }
        if (expired) {
            expires = now.plus(MAX_AGE);
        }
        problems = failed;
        // A queue is read through its first user, which should not be another server's port, or a missing one.
        List<String> own = ports.names();
        return known.values().stream().flatMap(members -> members.values().stream())
                .map(Described::queues)
                .sorted(Comparator.comparing((PortQueues user) -> !own.contains(user.port()))
                        .thenComparing(user -> user.route().isOfMissingPort())).toList();
    }

    /** Returns the problem; empty if there is none. */
    private String describe(PortRoute route, SessionGroup sessions, QueueReadings readings, Instant now,
            boolean urgent) {
        Map<String, Described> members = known.get(route.port());
        String problem;
        try {
            Described before = members.get(route.member());
            if (before == null || !before.queues().route().equals(route) || isOutdated(before, readings, now, urgent)) {
                PortQueues queues = sessions.of(route).describe(route);
                members.put(route.member(), new Described(queues, watched(queues, readings), now));
            }
            problem = members.get(route.member()).queues().problem();
        } catch (PortRefusedException e) {
            problem = e.getMessage();
        }
        denials.ended(route.port() + route.member(), problem, now);
        return problem;
    }

    /** A description costs a dozen calls, so among many ports each is asked less often. */
    private boolean isOutdated(Described before, QueueReadings readings, Instant now, boolean urgent) {
        long age = Duration.between(before.at(), now).abs().toSeconds();
        List<String> watched = watched(before.queues(), readings);
        if (urgent || !before.queues().problem().isEmpty()) {
            return age >= MAX_AGE.toSeconds();
        }
        return age >= (!watched.isEmpty() && watched.equals(before.watched()) ? MAX_WATCHED_AGE.toSeconds()
                : Math.max(MAX_AGE.toSeconds(), known.size()));
    }

    private static List<String> watched(PortQueues queues, QueueReadings readings) {
        return readings.on(queues.port(), queues.queueManagerId()).stream()
                .map(queue -> queue.place() + ' ' + queue.queue() + ' ' + queue.baseQueue()).toList();
    }

    List<String> portsElsewhere() {
        return ports.borrowed().elsewhere();
    }

    /** Returns, by port, why its queues may be missing; empty for a port without a problem. */
    Map<String, String> problems() {
        return problems;
    }
}
