// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.queues.QueueSession;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;

/**
 * Finds the rows of messages that have left a queue, at a cost that does not grow with those that stay. IBM MQ does
 * not tell which have left, so this tries the likely ones. A row goes only if its message is not found by its name.
 */
final class Departures {
    private final String queueKey;
    private final IndexContext context;
    private Instant auditReadUntil = Instant.MIN;

    Departures(String queueKey, IndexContext context) {
        this.queueKey = queueKey;
        this.context = context;
    }

    /** Removes rows until no more than {@code depth} are left, or no likely one is. */
    void find(QueueSession session, String queue, int depth) {
        // Expiry, a dead-letter handler and a job for all messages take them from the front.
        BitSet rows = context.index().onQueue(queueKey);
        int missing = rows.cardinality() - depth;
        for (int row = rows.nextSetBit(0); missing > 0 && removeIfGone(row, session, queue);
                row = rows.nextSetBit(row + 1)) {
            missing--;
        }
        if (missing > 0) {
            handledByOperators().stream().forEach(row -> removeIfGone(row, session, queue));
        }
    }

    /** The audit names the messages that were resent, moved or deleted on other servers. */
    private BitSet handledByOperators() {
        BitSet rows = new BitSet();
        try {
            List<JournalEntry> actions = !context.journal().status().available() ? List.of() : context.journal()
                    .history(HistoryQuery.latest(HistoryQuery.MAX_LIMIT).kinds(JournalEntry.Kind.ACTION));
            actions.stream().filter(action -> !action.messageId().isEmpty() && !action.at().isBefore(auditReadUntil))
                    .forEach(action -> rows.or(context.index().withId(action.messageId())));
            auditReadUntil = actions.isEmpty() ? auditReadUntil : actions.get(0).at();
        } catch (JournalUnavailableException e) {
            // the next read of the whole queue finds them
        }
        rows.and(context.index().onQueue(queueKey));
        return rows;
    }

    /** If the message is there, the session's cursor is on it afterwards. */
    boolean removeIfGone(int number, QueueSession session, String queue) {
        boolean gone = context.index().get(number).filter(row -> session.seek(queue, row.message().id())).isEmpty();
        if (gone) {
            context.index().remove(number);
        }
        return gone;
    }
}
