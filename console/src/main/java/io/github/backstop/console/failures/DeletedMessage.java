// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.queues.MessageContent;
import java.time.Instant;
import java.util.Optional;

/**
 * A message on a trash queue.
 *
 * @param port     where it failed; empty if that is not certain
 * @param from     the queue to which it would return
 * @param job      that has put it there
 * @param edited   whether it is the original of an edit, which cannot be brought back
 * @param purgedAt empty if it is never purged, because somebody has tried to bring it back
 */
public record DeletedMessage(String port, String from, String queue, String job, boolean edited,
        Optional<Instant> purgedAt, MessageContent content, MessageKey journalKey) {

    /**
     * Whose a deleted message may be, by the journal alone.
     *
     * @param port empty if that is not certain
     */
    public record Owner(String port, String job, String from) {
    }
}
