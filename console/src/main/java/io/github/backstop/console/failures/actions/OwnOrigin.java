// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.index.IndexedMessage;
import io.github.backstop.console.failures.query.Selector;
import io.github.backstop.console.text.RefusedRequestException;
import io.github.backstop.console.text.Wording;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.port.failure.Source;
import io.github.backstop.port.management.OpenMessageContent;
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
            OpenMessageContent copy = context.ports().port(port.port()).readMessage(place.name(), name, 0);
            if (copy != null && copy.getMessage().getOrigin().isEmpty()) {
                throw new RefusedRequestException(unknown("another application may use " + found.queue().name()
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
            throw other.queue().isEmpty()
                    ? refusal(found, Wording.of("it came from %s", other.description()), "")
                    : sentElsewhere(found, other.queue());
        }
        if (origins.size() == 1 && mayBeOwn && row.originAssumed()) {
            if (hasFailedOnlyOn(found.port(), row, queue)) {
                return;
            }
            throw refusal(found, unknown("only its jms.Dst names " + own.name() + ", as that of another "
                    + "application's copy would"), "");
        }
        String others = origins.stream().filter(origin -> !own.isSame(origin)).map(Source::description)
                .collect(Collectors.joining(" or "));
        throw refusal(found, unknown(others.isEmpty() || !requester.anyQueue()
                ? "another application may use " + found.queue().name() + " too"
                : "it may have come from " + others), "");
    }

    private boolean hasFailedOnlyOn(PortQueues port, IndexedMessage row, FailureQueue queue) {
        List<PortQueues> witnesses = queue.users().stream().filter(user -> !user.route().isOfMissingPort())
                .filter(user -> context.ports().port(user.port()).getFailure(row.message().id()) != null).toList();
        return !witnesses.isEmpty() && witnesses.stream().allMatch(user -> user.input().is(port.input().base()));
    }

    private static Wording unknown(String why) {
        String option = "resend-failed ID --origin PORT chooses one";
        return Wording.of("its origin is unknown, and %s (%s)", why,
                new Wording(option, option, "you can choose one when you resend it under Failed messages"));
    }

    private static RefusedRequestException sentElsewhere(NamedMessages found, String queue) {
        return refusal(found, Wording.of("it was sent to queue %s, not to %s", queue, found.port().input().name()),
                queue);
    }

    /** @param target empty if it is not known */
    private static RefusedRequestException refusal(NamedMessages found, Wording why, String target) {
        String command = "name the target with: queue-work PORT move " + found.queue().name() + " "
                + (target.isEmpty() ? "TARGET" : target) + " --id ID (redrive a dead letter first)";
        return new RefusedRequestException("%s; %s", why,
                new Wording(command, command, "to name the target, use Move under Failed messages"));
    }
}
