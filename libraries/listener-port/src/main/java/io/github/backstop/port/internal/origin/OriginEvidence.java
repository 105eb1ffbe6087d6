// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.origin;

import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * What is known about where a failed message came from, and the one rule by which every resend weighs it.
 *
 * @param <T>           how the caller describes a queue
 * @param addressed     the destination in its dead-letter header, unless that is a backout queue
 * @param recorded      the queue on which the journal saw it fail
 * @param claimedByPort the queue in {@code jms.Dst}, if a listener port consumes it
 * @param claimed       the queue in {@code jms.Dst}, which the sender controls; finding it may take an inquiry
 * @param onlyUser      the only queue that backs out to the one that it is on
 */
public record OriginEvidence<T>(Optional<T> addressed, Optional<T> recorded, Optional<T> claimedByPort,
        Supplier<Optional<T>> claimed, Supplier<Optional<T>> onlyUser) {

    /** Returns empty if the origin is unknown, so that the operator has to name a target. */
    public Optional<T> origin(BiPredicate<T, T> same) {
        if (addressed.isPresent()) {
            return recorded.filter(queue -> same.test(queue, addressed.get())).or(() -> addressed);
        }
        if (recorded.isPresent()) {
            // Copies of one message can fail on two queues, and the journal cannot tell them apart.
            boolean disputed = claimedByPort.filter(other -> !same.test(other, recorded.get())).isPresent();
            return disputed ? Optional.empty() : recorded;
        }
        return claimed.get().or(onlyUser);
    }
}
