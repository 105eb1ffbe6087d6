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
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Adds reported moves to the histories of the messages that have failed. The others get no entry. */
final class ReportedMoves {

    private ReportedMoves() { }

    /** Returns the ids of those that it has added. Each stands under the port on which its message failed last. */
    static List<String> add(Connection connection, String server, String operator, List<ReportedMove> moves,
            Instant now) throws SQLException {
        Map<String, Set<String>> ids =
                IdChanges.eachWithEarlier(connection, moves.stream().map(move -> move.message().messageId()).toList());
        Map<MessageKey, List<Candidate>> failures =
                FailureMatches.of(connection, moves.stream().flatMap(move -> keys(move.message(), ids)).toList());
        List<PendingEntry> entries = new ArrayList<>();
        List<Object[]> sightings = new ArrayList<>();
        for (ReportedMove move : moves) {
            Optional<Candidate> failure = keys(move.message(), ids)
                    .flatMap(key -> failures.getOrDefault(key, List.of()).stream())
                    .max(Comparator.comparing(Candidate::at));
            if (failure.isPresent()) {
                String id = move.message().messageId();
                // The operator's clock may be ahead, which would put the move after all that follows it.
                Instant reported = move.began().isAfter(now) ? now : move.began();
                Instant began = afterArrival(connection, id, ids.get(id), reported);
                entries.add(PendingEntry.action(now, new OperatorAction(operator, failure.get().port(), "", move.text(),
                        List.of(id)).moving(began, move.target()), List.of(id)));
                ids.get(id).forEach(one ->
                        sightings.add(new Object[] {one, JournalMessage.FOUND.id(), move.target(), began}));
            }
        }
        new EntryInserts(server).insert(connection, entries);
        // The console may have seen a message at its target before the report came.
        Sql.batch(connection, "delete from backstop_entry where message_id = ? and kind = 'MOVE' and code = ? "
                + "and target_queue = ? and occurred_at >= ?", sightings);
        Returns.replaceBy(connection, entries);
        return entries.stream().map(PendingEntry::storedId).toList();
    }

    private static Stream<MessageKey> keys(MessageKey message, Map<String, Set<String>> ids) {
        return ids.get(message.messageId()).stream()
                .map(id -> new MessageKey(id, message.fingerprint(), message.correlId()));
    }

    /** A waiting handler can take a dead letter before its port has taken the time of the move that made it. */
    private static Instant afterArrival(Connection connection, String id, Set<String> allIds, Instant began)
            throws SQLException {
        Object[] earlier = allIds.stream().filter(one -> !one.equals(id)).toArray();
        if (earlier.length == 0) {
            return began;
        }
        // With "kind = 'MOVE'", H2 would choose that index.
        return Sql.query(connection, "select occurred_at from backstop_entry where message_id in ("
                + Sql.placeholders(earlier.length) + ") and concat(kind, '') = 'MOVE' and code <> '"
                + JournalMessage.FOUND.id() + "'", row -> Sql.instant(row, "occurred_at").orElseThrow(), earlier)
                .stream().filter(began::isBefore).max(Comparator.naturalOrder()).orElse(began);
    }
}
