// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.time.Instant;
import java.util.Optional;

/**
 * A message that a search of all queues has found, as it was at that moment.
 *
 * @param id    names exactly this message, even if others share its JMSMessageID
 * @param port  empty if it is unknown
 * @param next  a sentence that says what will happen to it
 * @param due   when that happens at the latest; empty if no clock runs
 * @param cause the class of its last exception, or another title; empty if none is known
 * @param job   that has put it on the trash queue; usually empty
 * @param time  of its put or, for a failed message, as {@link FailedMessage#time()}; empty if it is unknown
 * @param correlationId as JMS shows it; empty if it has none, or its port is hidden
 */
public record SearchHit(String id, Whereabouts state, String queueManager, String queue, String port, String next,
        Optional<Instant> due, Optional<Instant> expires, String cause, String job, Optional<Instant> time,
        String correlationId) {

    public SearchHit(String id, Whereabouts state, String queueManager, String queue, String port, String next,
            Optional<Instant> due, Optional<Instant> expires, String cause, String job) {
        this(id, state, queueManager, queue, port, next, due, expires, cause, job, Optional.empty(), "");
    }

    /** Servers tell each other these names. */
    public enum Whereabouts { STOPPING_PORT, RETRYING, WAITING, BACKED_OUT, DEAD_LETTER, IN_TRASH }

    public static SearchHit of(FailedMessage message) {
        return new SearchHit(message.id(), message.deadLetter() ? Whereabouts.DEAD_LETTER : Whereabouts.BACKED_OUT,
                message.queueManager(), message.queue(), message.port(),
                "It stays until you resend, move or delete it.", Optional.empty(), message.expires(),
                message.cause().title(), "", Optional.of(message.time()), message.correlationId());
    }

    /** Adds what tells it from other hits. */
    public SearchHit sent(Optional<Instant> at, String correlation) {
        return new SearchHit(id, state, queueManager, queue, port, next, due, expires, cause, job, at, correlation);
    }
}
