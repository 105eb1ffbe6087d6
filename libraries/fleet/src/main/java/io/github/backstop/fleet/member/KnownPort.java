// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.QueueSignal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A port that should run, because a server has run it or was asked to, and nobody has retired it.
 *
 * @param servers  how many of the servers that have not shut down should have it
 * @param lastRan  to the minute; empty if it never did
 * @param refusals by server
 */
public record KnownPort(String name, String application, String destination, Queues queues, int servers,
        Optional<Instant> lastRan, List<Refusal> refusals) {

    /**
     * Where its messages are. A name is empty if it is not known.
     *
     * @param inputBase the queue for which {@code input} stands, if that is an alias, and else the same
     */
    public record Queues(String queueManagerId, String input, String inputBase, String backout) {
        static final Queues UNKNOWN = new Queues("", "", "", "");

        static Queues of(PortSignals port) {
            // One queue manager's depths would understate a group's.
            return port.input().filter(any -> port.members().size() < 2).map(input -> new Queues(input.queueManagerId(),
                    input.queue(), input.baseQueue(), port.backout().map(QueueSignal::baseQueue).orElse("")))
                    .orElse(UNKNOWN);
        }

        boolean isOnQueueManagerOf(Queues other) {
            return !queueManagerId.isEmpty() && queueManagerId.equals(other.queueManagerId);
        }
    }

    /** Why a server's adapter did not accept the port's bean. */
    public record Refusal(String server, String reason) {
    }

    /** @param baseName resolves an alias, for a port that has not recorded where its own leads */
    boolean reads(String queue, UnaryOperator<String> baseName) {
        String name = queues.input().isEmpty() ? destination : queues.input();
        return queue.equals(queues.inputBase().isEmpty() ? baseName.apply(name) : queues.inputBase());
    }

    /** Returns the first refusal as a sentence, or an empty string. */
    public String refusal() {
        return refusals.stream().findFirst().map(first -> "Refused on " + first.server()
                + (refusals.size() > 1 ? " and " + (refusals.size() - 1) + " more" : "") + ": " + first.reason())
                .orElse("");
    }
}
