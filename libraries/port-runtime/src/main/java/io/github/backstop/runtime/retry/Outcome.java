// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.port.verdict.Verdict;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a delivery has ended, and what follows from that. Each delivery gets exactly one.
 *
 * @param failure empty unless it counts as a failed delivery
 * @param blame   whose fault the failure is taken to be
 */
public record Outcome(DeliveryOutcome end, Optional<FailedDelivery> failure, Blame blame, Verdict verdict) {

    /** Spares the deliveries that succeed an allocation. */
    private static final Map<DeliveryOutcome, Outcome> WITHOUT_FAILURE = Stream.of(DeliveryOutcome.values()).collect(
            Collectors.toUnmodifiableMap(end -> end,
                    end -> new Outcome(end, Optional.empty(), Blame.MESSAGE, Verdict.DELIVER)));

    public static Outcome of(DeliveryOutcome end) {
        return WITHOUT_FAILURE.get(end);
    }

    /** Returns whether the port's limits ignore the failure, because the message is moved at once or may be good. */
    public boolean isExcused() {
        return blame != Blame.MESSAGE;
    }
}
