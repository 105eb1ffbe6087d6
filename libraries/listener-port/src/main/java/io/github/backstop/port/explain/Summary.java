// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.explain;

import io.github.backstop.port.internal.mode.PortMode;
import io.github.backstop.port.internal.status.Quantities;
import io.github.backstop.port.state.StoppedBy;
import java.util.List;

/** The rounds of an explanation in one sentence. */
record Summary(Situation situation, List<Round> rounds) {

    String text() {
        Ending ending = rounds.get(0).ending();
        return switch (ending.kind()) {
            case BACKED_OUT_TO_QUEUE -> "Moved to " + ending.queue() + moveLimit() + others();
            case DEAD_LETTERED -> "Dead-lettered to " + ending.queue() + moveLimit() + others();
            case DISCARDED -> "Discarded" + moveLimit() + others();
            case NO_PLACE -> "The port stops" + moveLimit() + ", because no queue accepts the message.";
            case STOPS -> "The port stops" + afterDeliveries(ending.stoppedBy() == StoppedBy.POISON ? "Maximum retries"
                    : "maxSequentialDeliveryFailures") + "; the message " + afterStop() + ".";
            case CIRCLES -> "Put back on " + ending.queue() + moveLimit() + ", and so delivered for ever.";
            case ENDLESS -> "Delivered again for ever; the message stays on " + ending.queue() + ".";
            case LOST -> "Lost at its first failure, because the bean has no transaction; the port "
                    + (ending.stopsPort() ? "stops." : "goes on.");
            case PROVIDER_DECIDES -> "Delivered again up to the provider's own limit; the port goes on.";
            case REFUSED -> ending.text();
        };
    }

    private String moveLimit() {
        PortMode mode = situation.mode();
        if (mode.isTimed()) {
            return " after failing for " + Quantities.time(mode.retryFor().toSeconds()) + " (retryFor)";
        }
        return afterDeliveries(mode.movesAt() == mode.clientsRule().threshold() ? "BOTHRESH" : "backoutThreshold");
    }

    private String afterDeliveries(String limit) {
        int count = rounds.get(0).deliveries();
        return " after " + count + (count == 1 ? " delivery (" : " deliveries (") + limit + ")";
    }

    private String others() {
        return switch (situation.mode().kind()) {
            case COUNTED -> "; the port goes on.";
            case COUNTED_WITH_OUTAGES -> "; the port goes on, or pauses in an outage.";
            case FLOW -> "; other messages pass it meanwhile.";
            case ORDERED -> "; the messages behind it wait until then.";
        };
    }

    private String afterStop() {
        if (situation.get(SituationProperties.SUBSCRIPTION) == SituationProperties.Subscription.NON_DURABLE) {
            return "is lost with its non-durable subscription";
        }
        return rounds.stream().skip(1).limit(1).filter(next -> next.deliveries() == 0).map(Round::ending)
                .filter(next -> next.kind() == Ending.Kind.BACKED_OUT_TO_QUEUE
                        || next.kind() == Ending.Kind.DEAD_LETTERED)
                .map(next -> "is moved to " + next.queue() + " at the next start").findFirst()
                .orElse("stays on " + situation.queue());
    }
}
