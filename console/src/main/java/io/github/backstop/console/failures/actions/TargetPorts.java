// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.queues.ListenerPortMXBean;
import io.github.backstop.console.failures.queues.PortDirectory;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;

/** This server's ports on a resend's target queue, and what they have done since the resend began. */
final class TargetPorts {
    private final List<ListenerPortMXBean> ports;
    private final boolean wrapped;
    private final Instant start = Instant.now();
    private final long committedBefore;
    private final long rolledBackBefore;
    private final long movedBefore;

    TargetPorts(JobStep step, PortDirectory directory) {
        ports = step.queue().users().stream().filter(user -> user.input().is(step.target()))
                .map(user -> directory.port(user.port())).toList();
        wrapped = step.queue().isWrapped();
        committedBefore = sum(ListenerPortMXBean::getCommitted);
        rolledBackBefore = sum(ListenerPortMXBean::getRolledBack);
        movedBefore = sum(ListenerPortMXBean::getMoved);
    }

    boolean areRunning() {
        return ports.stream().anyMatch(port -> port.getState().equals("STARTED"));
    }

    boolean areIdle() {
        return sum(ListenerPortMXBean::getActiveSessions) == 0;
    }

    /** A port with other traffic is never idle, so enough commits must do. */
    boolean mayHaveFinished(int messages) {
        return areIdle() || committed() >= messages;
    }

    long committed() {
        return sum(ListenerPortMXBean::getCommitted) - committedBefore;
    }

    /** Behind a wrapped adapter the copies have new ids, so the port's counters have to answer. */
    long failed(List<String> messageIds) {
        if (sum(ListenerPortMXBean::getRolledBack) == rolledBackBefore) {
            return 0;
        }
        return wrapped ? Math.max(1, sum(ListenerPortMXBean::getMoved) - movedBefore)
                : messageIds.stream().distinct().filter(this::hasFailed).count();
    }

    private boolean hasFailed(String messageId) {
        return ports.stream().map(port -> port.getFailure(messageId)).filter(Objects::nonNull)
                .flatMap(failure -> failure.times().stream()).anyMatch(time -> !Instant.parse(time).isBefore(start));
    }

    private long sum(ToLongFunction<ListenerPortMXBean> counter) {
        return ports.stream().mapToLong(counter).sum();
    }
}
