// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import static io.github.backstop.console.text.Wording.parameter;

import io.github.backstop.console.failures.index.IndexedMessage;
import io.github.backstop.console.text.RefusedRequestException;
import io.github.backstop.fleet.journal.MessageKey;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps one job from giving a subscriber the copies of other subscriptions. Copies differ in MsgId, and after a move by
 * IBM's client in put time, but each has its subscription's CorrelId. Different CorrelIds alone prove nothing: a
 * subscription may have been created again, or pass on the publisher's.
 */
final class SubscriptionCopies {
    private final Map<String, String> correlIdByBody = new HashMap<>();

    /** Throws if the operator's choice of origin would get an equal publication with another CorrelId too. */
    void check(IndexedMessage row, JobStep step) {
        String correlId = row.correlId();
        if (correlId.isEmpty() || !isPublicationForChosenOrigin(row, step)) {
            return;
        }
        String body = new MessageKey("", row.fingerprint()).bodyHash();
        String other = correlIdByBody.putIfAbsent(body.isEmpty() ? "length " + row.message().length() : body, correlId);
        if (other != null && !other.equals(correlId)) {
            throw new RefusedRequestException("The selection holds several subscriptions' copies of a publication, "
                    + "with the CorrelIds %s and %s. Run DISPLAY SUB(*) DEST DESTCORL, and find the subscription whose "
                    + "DEST is %s. Then select its copies with %s ID:<its DESTCORL>.", other, correlId, step.target(),
                    parameter("correlationId"));
        }
    }

    /** A move by IBM's client can lose the topic. */
    private static boolean isPublicationForChosenOrigin(IndexedMessage row, JobStep step) {
        return step.isUndecided() && step.refusal().isEmpty() && step.origins().anyMatch(origin ->
                (origin.subscriber() || row.hasTopic())
                        && (origin.queue().equals(step.target()) || origin.target().equals(step.target())));
    }
}
