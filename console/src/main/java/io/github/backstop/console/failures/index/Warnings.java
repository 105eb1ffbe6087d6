// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.fleet.queues.PortRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what the index is missing. One outage gives one sentence, however many queues it affects. */
final class Warnings {
    private static final int MAX_NAMES = 3;

    private Warnings() {
    }

    /** Names only these ports and their queues, because a user's role may cover no others. */
    static List<String> of(String indexProblem, QueueDiscovery discovery, List<TrackedQueue> all,
            Predicate<String> ports, Predicate<String> explained) {
        Stream<String> departures = usedBy(ports, all).stream().filter(queue -> queue.departed() > 0)
                .map(queue -> "Another program has taken " + queue.departed() + " of the listed messages from "
                        + queue.queue().name() + ". A search or a job finds out which.");
        return Stream.concat(ofGaps(indexProblem, discovery, all, ports, explained).stream(), departures).toList();
    }

    private static List<TrackedQueue> usedBy(Predicate<String> ports, List<TrackedQueue> all) {
        return all.stream()
                .filter(queue -> queue.queue().users().stream().anyMatch(user -> ports.test(user.port()))).toList();
    }

    /** Returns those warnings that mean that a selection may lack messages. */
    static List<String> ofGaps(String indexProblem, QueueDiscovery discovery, List<TrackedQueue> all,
            Predicate<String> ports, Predicate<String> explained) {
        List<TrackedQueue> queues = usedBy(ports, all);
        List<String> warnings = new ArrayList<>();
        if (!indexProblem.isEmpty()) {
            warnings.add("The queues could not be indexed: " + indexProblem);
        }
        byProblem(discovery.problems().entrySet().stream()
                .filter(problem -> ports.test(problem.getKey()) && !explained.test(problem.getKey())))
                .forEach((problem, names) ->
                        warnings.add("Cannot find the queues of " + list(names) + ": " + problem + "."));
        // No row tells of a dead-letter queue, or that listed messages are out of date.
        byProblem(queues.stream().filter(queue -> queue.size() > 0 || queue.queue().isDeadLetterQueue()
                        || !queue.queue().users().stream().allMatch(user -> explained.test(user.port())))
                .map(queue -> Map.entry(queue.queue().name(), queue.problem())))
                .forEach((problem, names) -> warnings.add("Cannot read " + list(names) + ": " + problem
                        + ". Messages there may be missing or out of date."));
        if (queues.stream().anyMatch(TrackedQueue::causesMissing)) {
            warnings.add("Some causes are missing because the journal was unavailable.");
        }
        queues.stream().filter(queue -> queue.queue().isWrapped() && queue.size() >= PortRoute.WRAPPED_LIMIT)
                .forEach(queue -> warnings.add("Only the first " + PortRoute.WRAPPED_LIMIT + " messages of "
                        + queue.queue().name() + " are shown, because it is behind a wrapped adapter."));
        return warnings;
    }

    /** For an answer about all ports, which leaves out those that this server lacks. */
    static Stream<String> ofPortsElsewhere(List<String> ports) {
        return ports.isEmpty() ? Stream.empty() : Stream.of("Only other servers have " + list(ports)
                + ". Name such a port, or ask for the whole fleet, to include its messages.");
    }

    private static Map<String, List<String>> byProblem(Stream<Map.Entry<String, String>> problems) {
        return problems.filter(entry -> !entry.getValue().isEmpty()).collect(Collectors.groupingBy(Map.Entry::getValue,
                TreeMap::new, Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
    }

    private static String list(List<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }
}
