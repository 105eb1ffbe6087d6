// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.console.failures.JobPlan;
import io.github.backstop.console.failures.JobRequest;
import io.github.backstop.console.failures.index.IndexedMessage;
import io.github.backstop.console.failures.index.TrackedQueue;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.FailureQueue;
import io.github.backstop.fleet.queues.PortQueues;
import io.github.backstop.port.failure.Source;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a request means for one message.
 *
 * @param possible  as {@link IndexedMessage#origins}
 * @param hasOrigin whether a resend can do without the operator's choice
 * @param target    empty for a delete, or while there is none
 * @param actor     the port whose credentials are used
 */
record JobStep(JobRequest request, FailedMessage message, List<Source> possible, boolean hasOrigin, FailureQueue queue,
        String target, PortQueues actor) {

    static JobStep of(JobRequest request, IndexedMessage row, TrackedQueue tracked) {
        FailureQueue queue = tracked.queue();
        FailedMessage message = row.message();
        boolean toOrigin = request.action() == Action.RESEND && hasOrigin(row, queue);
        String port = toOrigin || request.origin().isEmpty() ? message.port() : request.origin();
        Optional<PortQueues> user = queue.users().stream().filter(one -> one.port().equals(port)).findFirst();
        String target = toOrigin ? message.resendTarget()
                : request.origin().isEmpty() ? request.target() : user.map(one -> one.input().name()).orElse("");
        return new JobStep(request, message, row.origins(), hasOrigin(row, queue), queue, target,
                user.or(() -> queue.consumerOf(target)).orElseGet(tracked::reader));
    }

    /** A subscriber can be the origin, and yet be no target. */
    private static boolean hasOrigin(IndexedMessage row, FailureQueue queue) {
        return !row.message().resendTarget().isEmpty() || (row.isKnownToBeOfAPort() && !queue.isWrapped());
    }

    /** Returns whether it is a resend that goes where the operator says. */
    boolean isUndecided() {
        return request.action() == Action.RESEND && !hasOrigin;
    }

    boolean needsTarget() {
        return target.isEmpty() && (isUndecided() || request.action() == Action.MOVE);
    }

    /** Throws for what is wrong with the whole request, so that the job does not start. */
    void check() {
        if (queue.hasName(target)) {
            throw new IllegalArgumentException("The messages are already on " + target + ".");
        }
        if (queue.isWrapped() && request.action() == Action.MOVE) {
            throw actor.route().unsupported("Moving messages");
        }
        if (queue.isWrapped() && request.perSecond() > 0) {
            throw actor.route().unsupported("A rate limit");
        }
    }

    /** Returns why this message must stay: a resend never gives it to another application. */
    Optional<String> refusal() {
        if (needsTarget()) {
            return Optional.of("its origin is not known");
        }
        if (!isUndecided()) {
            return request.action() != Action.RESEND || !target.isEmpty() ? Optional.empty()
                    : Optional.of("it belongs to port " + message.port() + ", whose subscription is not durable, or "
                            + "whose queue is unknown or not granted; the port's page says which");
        }
        if (!message.origin().isEmpty() && !message.origin().equals(target)
                && possible.stream().noneMatch(source -> source.target().equals(target))) {
            return Optional.of("it was sent to " + message.origin() + ", not to " + target
                    + "; name that queue as the target, or use move");
        }
        return queue.consumerOf(target).filter(user -> !possible.isEmpty()
                        && possible.stream().noneMatch(source -> user.input().is(source.queue())))
                .map(user -> "it came from " + possible.stream().map(Source::description)
                        .collect(Collectors.joining(" or ")) + ", not from " + user.port()
                        + "; use move to send it elsewhere");
    }

    Stream<Source> origins() {
        if (!possible.isEmpty()) {
            return possible.stream();
        }
        if (!message.origin().isEmpty()) {
            return Stream.of(new Source("", message.origin(), message.origin(), false, Source.Backout.UNKNOWN));
        }
        return Stream.concat(Stream.of(JobPlan.ANYWHERE),
                queue.users().stream().map(user -> user.asSource(Source.Backout.HERE)));
    }

    /**
     * @param trash       where a delete keeps the message; empty for nowhere
     * @param furtherCopy whether the job sends another copy of it to the operator's choice
     */
    JobItem item(int number, String fingerprint, String trash, boolean furtherCopy) {
        return new JobItem(number, message.id(), message.messageId(), fingerprint, message.port(), actor.port(),
                queue.key(), queue.name(), queue.nameFor(actor), trash.isEmpty() ? target : trash,
                refusal().orElse(!furtherCopy ? "" : "another copy of it goes to " + actor.port()
                        + "; resend this one separately, to its own origin"), 0);
    }
}
