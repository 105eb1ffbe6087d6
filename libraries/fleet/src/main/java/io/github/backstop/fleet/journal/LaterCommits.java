// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.fleet.journal.FailureMatches.Candidate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Picks the commits that end a history. A port offers each that may, and a wrong one would tell an operator that a
 * failed message needs no more care. So the id must be the failed message's, now or earlier, and so must the content.
 */
final class LaterCommits {

    private LaterCommits() { }

    /** Separates the commits of messages that have failed from the others. */
    static Map<Boolean, List<PendingEntry>> partition(Connection connection, List<PendingEntry> commits)
            throws SQLException {
        Map<PendingEntry, List<MessageKey>> keys = IdChanges.keysOf(connection, commits);
        Map<MessageKey, List<Candidate>> failures =
                FailureMatches.of(connection, keys.values().stream().flatMap(List::stream).toList());
        Map<Boolean, List<PendingEntry>> parts = Map.of(true, new ArrayList<>(), false, new ArrayList<>());
        for (PendingEntry commit : commits) {
            parts.get(hasFailed(connection, commit, keys.get(commit), failures)).add(commit);
        }
        return parts;
    }

    private static boolean hasFailed(Connection connection, PendingEntry commit, List<MessageKey> keys,
            Map<MessageKey, List<Candidate>> failures) throws SQLException {
        for (MessageKey key : keys) {
            for (Candidate failure : failures.getOrDefault(key, List.of())) {
                if (failure.messageId().equals(key.messageId()) && isSameMessage(connection, commit, key, failure)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isSameMessage(Connection connection, PendingEntry commit, MessageKey key, Candidate failure)
            throws SQLException {
        Map<String, String> traits = key.traits();
        if (key.hasGeneratedId()) {
            traits.remove(MessageKey.PUT_TIME); // IBM's client moves a publication with a new one
        }
        if (failure.differences(traits) > 0) { // an edit, or another message with this id
            return key.hasGeneratedId() && wasMovedSince(connection, commit, failure);
        }
        // Otherwise it is a copy for another subscriber.
        return failure.port().equals(commit.get("port")) || commit.deliveryCount() > 1
                || wasMovedSince(connection, commit, failure);
    }

    private static boolean wasMovedSince(Connection connection, PendingEntry commit, Candidate failure)
            throws SQLException {
        return !Sql.query(connection, "select 1 from backstop_entry where message_id = ? and kind = 'ACTION' and "
                + EntryQueries.BY_OPERATOR + " and occurred_at >= ? limit 1", row -> 1, commit.storedId(),
                failure.at()).isEmpty();
    }
}
