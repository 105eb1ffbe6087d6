// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.index.IndexedMessage;
import io.github.backstop.console.failures.query.Selector;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.ListenerPortMXBean;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.port.failure.Source;
import io.github.backstop.port.message.MessagePlace;
import java.util.List;
import java.util.stream.Collectors;

/** Lets a port resend only a message that a job would return to that port's queue. */
record OwnOrigin(JobContext context, Selector selector) {

    /** Refuses a message that is, or may be, another application's. */
    void require(NamedMessages found, MessagePlace place, Requester requester) {
        PortQueues port = found.port();
        String name = found.names().get(0);
        if (port.route().wrapped()) {
            // The port's move has written the origin into the copy, and the port refuses another queue's.
            ListenerPortMXBean.Content copy = context.ports().port(port.port()).readMessage(place.name(), name, 0);
            if (copy != null && copy.message().origin().isEmpty()) {
                throw new PortRefusedException(unknown("another application may use " + found.queue().name()
                        + " too"));
            }
            return;
        }
        if (port.input().name().isEmpty()) {
            throw new PortRefusedException("port " + port.port() + " has no queue to resend to: its subscription is "
                    + "not durable, or its queue is unknown or not granted; the port's page says which");
        }
        IndexedMessage row = selector.oneOf(port.port(), name);
        FailureQueue queue = context.indexer().queueOf(row).queue();
        String target = row.message().resendTarget();
        if (target.isEmpty()) {
            requireFailureHere(found, row, queue, requester);
        } else if (!port.input().is(queue.consumerOf(target).map(user -> user.input().base()).orElse(target))) {
            throw sentElsewhere(found, target);
        }
    }

    /** The journal knows no failure of the message, as when it is down. A port remembers its latest ones. */
    private void requireFailureHere(NamedMessages found, IndexedMessage row, FailureQueue queue, Requester requester) {
        Source own = found.port().asSource(Source.Backout.HERE);
        List<Source> origins = row.origins();
        boolean mayBeOwn = origins.stream().anyMatch(own::isSame);
        if (origins.size() == 1 && !mayBeOwn && !origins.get(0).isUnresolved()) {
            Source other = origins.get(0);
            throw other.queue().isEmpty() ? refusal(found, "it came from " + other.description(), "TARGET")
                    : sentElsewhere(found, other.queue());
        }
        if (origins.size() == 1 && mayBeOwn && row.originAssumed()) {
            if (hasFailedOnlyOn(found.port(), row, queue)) {
                return;
            }
            throw refusal(found, unknown("only its jms.Dst names " + own.name() + ", as that of another "
                    + "application's copy would"), "TARGET");
        }
        String others = origins.stream().filter(origin -> !own.isSame(origin)).map(Source::description)
                .collect(Collectors.joining(" or "));
        throw refusal(found, unknown(others.isEmpty() || !requester.anyQueue()
                ? "another application may use " + found.queue().name() + " too"
                : "it may have come from " + others), "TARGET");
    }

    private boolean hasFailedOnlyOn(PortQueues port, IndexedMessage row, FailureQueue queue) {
        List<PortQueues> witnesses = queue.users().stream().filter(user -> !user.route().isOfMissingPort())
                .filter(user -> context.ports().port(user.port()).getFailure(row.message().id()) != null).toList();
        return !witnesses.isEmpty() && witnesses.stream().allMatch(user -> user.input().is(port.input().base()));
    }

    private static String unknown(String why) {
        return "its origin is unknown, and " + why + " (resend-failed ID --origin PORT chooses one)";
    }

    private static PortRefusedException sentElsewhere(NamedMessages found, String queue) {
        return refusal(found, "it was sent to queue " + queue + ", not to " + found.port().input().name(), queue);
    }

    private static PortRefusedException refusal(NamedMessages found, String why, String target) {
        return new PortRefusedException(why + "; name the target with: queue-work PORT move " + found.queue().name()
                + " " + target + " --id ID (redrive a dead letter first)");
    }
}
