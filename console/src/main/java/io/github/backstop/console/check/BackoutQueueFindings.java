// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.check;

import io.github.backstop.fleet.internal.ports.PortSignals;
import io.github.backstop.fleet.internal.ports.QueueSignal;
import io.github.backstop.port.internal.check.Finding;
import io.github.backstop.port.internal.check.Rule;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Notes each backout queue that several queues or subscriptions use, because only there can a resend go wrong. */
final class BackoutQueueFindings {

    private record BackoutQueue(String name, String queueManager, String queueManagerId) { }

    private BackoutQueueFindings() { }

    /** Returns the findings about one port. Ports that share a backout queue get an equal finding. */
    static Stream<Finding> of(PortSignals port, List<PortSignals> all) {
        return backoutQueues(port).flatMap(queue -> {
            List<PortSignals> users = all.stream().filter(one -> backoutQueues(one).anyMatch(queue::equals)).toList();
            long inputs = users.stream().map(user -> input(user, queue)).distinct().count();
            String ports = users.stream().map(user -> user.view().name()).distinct().sorted()
                    .collect(Collectors.joining(", "));
            return inputs < 2 ? Stream.empty() : Stream.of(Rule.SHARED_BACKOUT_QUEUE.of(
                    "queue " + queue.name() + " on " + queue.queueManager(), inputs + " queues or subscriptions of "
                            + ports + " back out to it, so a resend without a recorded failure can reach the "
                            + "wrong bean", "give each its own BOQNAME"));
        });
    }

    private static Stream<BackoutQueue> backoutQueues(PortSignals port) {
        return port.queues().stream().filter(queue -> queue.place().equals("BACKOUT"))
                .filter(queue -> !queue.queueManagerId().isEmpty())
                .map(queue -> new BackoutQueue(queue.baseQueue(), queue.queueManager(), queue.queueManagerId()));
    }

    /** A non-durable subscriber shows no input queue. */
    private static String input(PortSignals port, BackoutQueue backout) {
        return port.queues().stream().filter(queue -> queue.place().equals("INPUT")
                        && queue.queueManagerId().equals(backout.queueManagerId()))
                .map(QueueSignal::baseQueue).findFirst().orElse(port.view().destination());
    }
}
