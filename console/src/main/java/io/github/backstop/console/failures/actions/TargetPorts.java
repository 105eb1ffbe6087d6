// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.index.TrackedQueue;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.port.management.ListenerPortMXBean;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;

/** This server's ports on a resend's target queue, and what they have done since the resend began. */
final class TargetPorts {
    private final List<String> names;
    private final List<ListenerPortMXBean> ports;
    private final long committedBefore;
    private final long rolledBackBefore;
    private final long movedBefore;

    TargetPorts(JobItem item, JobContext context) {
        names = context.indexer().queues().stream().map(TrackedQueue::queue)
                .filter(queue -> queue.key().equals(item.queueKey())).flatMap(queue -> queue.users().stream())
                .filter(user -> user.input().is(item.target()) && !user.route().isOfMissingPort())
                .map(PortQueues::port).toList();
        ports = names.stream().map(context.ports()::port).toList();
        committedBefore = sum(ListenerPortMXBean::getCommitted);
        rolledBackBefore = sum(ListenerPortMXBean::getRolledBack);
        movedBefore = sum(ListenerPortMXBean::getMoved);
    }

    List<String> names() {
        return names;
    }

    boolean areRunning() {
        return ports.stream().anyMatch(port -> switch (port.getState()) {
            case "STARTED" -> true;
            // A port that has restarted by itself delivers for some seconds before it shows that.
            case "STOPPED" -> hasBegun(port.getNextAttempt());
            default -> false;
        });
    }

    private static boolean hasBegun(String attempt) {
        return !attempt.isEmpty() && Instant.parse(attempt).isBefore(Instant.now());
    }

    boolean areIdle() {
        return sum(ListenerPortMXBean::getActiveSessions) == 0;
    }

    long committed() {
        return sum(ListenerPortMXBean::getCommitted) - committedBefore;
    }

    long moved() {
        return sum(ListenerPortMXBean::getMoved) - movedBefore;
    }

    boolean haveRolledBack() {
        return sum(ListenerPortMXBean::getRolledBack) != rolledBackBefore;
    }

    boolean hasFailed(String messageId, Instant since) {
        return ports.stream().map(port -> port.getFailure(messageId)).filter(Objects::nonNull)
                .flatMap(failure -> failure.getTimes().stream())
                .anyMatch(time -> !Instant.parse(time).isBefore(since));
    }

    private long sum(ToLongFunction<ListenerPortMXBean> counter) {
        return ports.stream().mapToLong(counter).sum();
    }
}
