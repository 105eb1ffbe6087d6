// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.cluster;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.state.StoppedBy;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * A stop that covers all members of a cluster.
 *
 * @param generation    higher than that of every stop that the member knew of
 * @param member        who was stopped first, as operators read it
 * @param by            why, as {@code StoppedBy} names it; another release may have more names than this one
 * @param reason        a sentence
 * @param messageId     of the message behind it, or empty
 * @param deliveryCount failed deliveries of that message, on whichever members: BackoutCount; 0 if there is none
 */
public record MemberStop(long generation, String member, String by, String reason, String messageId,
                         int deliveryCount, Instant at) {

    /** For operators of another member. */
    public Sentence sentence() {
        return why().between(member + " was stopped (" + by + ", " + at + "): ", "").about(messageId);
    }

    /** An erasure could not reach the retained publication while no member runs. */
    MemberStop withoutQuote() {
        return new MemberStop(generation, member, by, why().plain(), messageId, deliveryCount, at);
    }

    private Sentence why() {
        // A later release may have a cause that this one does not know.
        return Stream.of(StoppedBy.values()).filter(known -> known.name().equals(by)).findFirst()
                .map(known -> known.savedReason(reason)).orElseGet(() -> Sentence.split(reason));
    }
}
