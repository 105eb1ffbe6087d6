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

/**
 * Stands in for the moves back to an input queue that nobody reports, as other programs make them. The evidence
 * is a first delivery of a message whose history has left it on a backout or dead-letter queue.
 */
final class Returns {

    private record Move(boolean byOperator, String code, String port, String takenOff) {

        /** Only an operator's move to the backout or dead-letter queue names the input queue that it has cleared. */
        boolean setsAside() {
            return byOperator ? !takenOff.isEmpty() : !code.equals(JournalMessage.RETURNED.id());
        }
    }

    private Returns() { }

    /** @param deliveries failures and commits */
    static List<PendingEntry> unreported(Connection connection, List<PendingEntry> deliveries) throws SQLException {
        List<PendingEntry> first = deliveries.stream().filter(delivery -> delivery.deliveryCount() == 1).toList();
        Map<PendingEntry, List<MessageKey>> keys = IdChanges.keysOf(connection, first);
        Map<MessageKey, List<Candidate>> failures =
                FailureMatches.of(connection, keys.values().stream().flatMap(List::stream).toList());
        List<PendingEntry> returns = new ArrayList<>();
        for (PendingEntry delivery : first) {
            Instant before = delivery.at().minusMillis(1);
            String port = delivery.get("port");
            Optional<Candidate> failed = keys.get(delivery).stream()
                    .flatMap(key -> failures.getOrDefault(key, List.of()).stream())
                    .filter(failure -> failure.port().equals(port) && failure.at().isBefore(before))
                    .max(Comparator.comparing(Candidate::at));
            if (failed.isPresent() && isSetAside(moves(connection, keys.get(delivery), failed.get().at()), port)) {
                String id = delivery.get("messageId");
                returns.add(new PendingEntry(List.of("kind", "MOVE", "at", before.toString(), "port", port, "code",
                        JournalMessage.RETURNED.id(), "messageId", id, "target", failed.get().queue(),
                        "text", JournalMessage.RETURNED.text(id, failed.get().queue()))));
            }
        }
        return returns;
    }

    private static List<Move> moves(Connection connection, List<MessageKey> keys, Instant since) throws SQLException {
        List<Object> values = new ArrayList<>(keys.stream().map(MessageKey::messageId).toList());
        values.add(since);
        return Sql.query(connection, "select kind, code, port, origin_queue from backstop_entry where message_id in ("
                + Sql.placeholders(keys.size()) + ") and occurred_at >= ? and " + EntryQueries.MAYBE_MOVE,
                row -> new Move(row.getString(1).equals("ACTION"), row.getString(2), row.getString(3),
                        row.getString(4)), values.toArray());
    }

    /** Another port's own moves are those of another subscriber's copy. */
    private static boolean isSetAside(List<Move> moves, String port) {
        List<Move> own = moves.stream().filter(move -> move.byOperator() || move.port().equals(port)).toList();
        return !own.isEmpty() && own.stream().allMatch(Move::setsAside);
    }

    /** Removes the entries of messages that were delivered before an operator's move back had been written. */
    static void replaceBy(Connection connection, List<PendingEntry> reports) throws SQLException {
        List<Object[]> moves = new ArrayList<>();
        for (PendingEntry report : reports) {
            if (report.isOperatorsMove() && report.get("queue").isEmpty()) {
                IdChanges.withLater(connection, report.messageIds().stream().map(EntryInserts::stored).toList())
                        .forEach(id -> moves.add(new Object[] {id, JournalMessage.RETURNED.id(), report.at()}));
            }
        }
        if (!moves.isEmpty()) {
            Sql.batch(connection, "delete from backstop_entry where message_id = ? and kind = 'MOVE' and code = ? "
                    + "and occurred_at >= ?", moves);
        }
    }
}
