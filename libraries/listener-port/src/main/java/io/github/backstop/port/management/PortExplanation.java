// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

import io.github.backstop.port.ListenerPort;
import io.github.backstop.port.PortOutages;
import io.github.backstop.port.internal.check.PortValues;
import io.github.backstop.port.internal.status.Condition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The forecast for a deployed port, after what that port is doing now. */
record PortExplanation(ListenerPort port) {
    private static final int LISTED = 5;

    PoisonExplanation with(Map<String, String> values) {
        Map<String, String> known = new PortValues(port).with(port.surroundings(), values);
        List<String> now = new ArrayList<>();
        port.outages().status().map(this::pause).ifPresent(now::add);
        now.addAll(waiting());
        return PoisonExplanation.of(known).after(now);
    }

    private String pause(PortOutages.Status pause) {
        boolean atMessage = Condition.valueOf(port.health().condition()) == Condition.RETRYING;
        return "The port has been " + (atMessage ? "waiting at a failed message" : "paused by an outage") + " since "
                + pause.since() + ". " + pause.nextAttempt()
                        .map(at -> "The next attempt is at " + at + ".").orElse("An attempt is running.")
                + " Cause: " + pause.cause() + ".";
    }

    private List<String> waiting() {
        Map<String, Long> causes = port.waiting().causes();
        long count = causes.values().stream().mapToLong(Long::longValue).sum();
        List<String> steps = new ArrayList<>();
        if (count > 0) {
            steps.add((count == 1 ? "1 message waits" : count + " messages wait") + " for a retry now ("
                    + causes.entrySet().stream().map(cause -> cause.getValue() + " after "
                            + (cause.getKey().isEmpty() ? "a rollback" : cause.getKey()))
                            .collect(Collectors.joining(", ")) + ")."
                    + (count > LISTED ? " These " + LISTED + " will be moved first." : ""));
        }
        port.waiting().first(LISTED).forEach(message -> steps.add("Message " + message.messageId() + " is retried at "
                + seconds(message.nextRetry()) + ", and moved at " + seconds(message.movesAt()) + " or later; cause: "
                + message.cause()));
        return steps;
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
