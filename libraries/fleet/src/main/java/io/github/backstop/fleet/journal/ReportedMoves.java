// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.fleet.journal.FailureMatches.Candidate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds reported moves to the histories of the messages that have failed. The others get no entry. */
final class ReportedMoves {

    private ReportedMoves() { }

    /** Returns how many it has added. Each stands under the port on which its message failed last. */
    static int add(Connection connection, String server, String operator, List<ReportedMove> moves, Instant now)
            throws SQLException {
        Map<String, Set<String>> ids =
                IdChanges.eachWithEarlier(connection, moves.stream().map(ReportedMove::messageId).toList());
        Map<MessageKey, List<Candidate>> failures = FailureMatches.of(connection,
                ids.values().stream().flatMap(Set::stream).map(ReportedMoves::anyWith).toList());
        List<PendingEntry> entries = new ArrayList<>();
        for (ReportedMove move : moves) {
            // The operator's clock may be ahead, which would put the move after all that follows it.
            Instant began = move.began().isAfter(now) ? now : move.began();
            ids.get(move.messageId()).stream().flatMap(id -> failures.getOrDefault(anyWith(id), List.of()).stream())
                    .max(Comparator.comparing(Candidate::at))
                    .map(failure -> new OperatorAction(operator, failure.port(), "", move.text(),
                            List.of(move.messageId())).moving(began, move.target()))
                    .ifPresent(action -> entries.add(PendingEntry.action(now, action, action.messageIds())));
        }
        new EntryInserts(server).insert(connection, entries);
        Returns.replaceBy(connection, entries);
        return entries.size();
    }

    private static MessageKey anyWith(String messageId) {
        return new MessageKey(messageId, "");
    }
}
