// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.port.failure.IdSearch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The ids that one message has had in turn. A dead letter gets a new one, and another each time that it returns. */
final class IdChanges {

    private static final int IDS_PER_QUERY = 100;

    private IdChanges() { }

    static void add(Connection connection, Map<String, String> oldByNewId) throws SQLException {
        // In one order, or two servers that read the same queue could wait for each other.
        Sql.batch(connection, "insert into backstop_id_change (new_id, old_id) values (?, ?) on conflict do nothing",
                new TreeMap<>(oldByNewId).entrySet().stream().map(change -> new Object[] {
                    EntryInserts.stored(change.getKey()), EntryInserts.stored(change.getValue())}).toList());
    }

    /** Returns the keys under which each delivered message may have failed: with its id, and with each earlier one. */
    static Map<PendingEntry, List<MessageKey>> keysOf(Connection connection, List<PendingEntry> deliveries)
            throws SQLException {
        Map<String, Set<String>> ids =
                eachWithEarlier(connection, deliveries.stream().map(PendingEntry::storedId).toList());
        Map<PendingEntry, List<MessageKey>> keys = new HashMap<>();
        for (PendingEntry delivery : deliveries) {
            keys.put(delivery, ids.get(delivery.storedId()).stream()
                    .map(one -> new MessageKey(one, delivery.get("fingerprint"))).toList());
        }
        return keys;
    }

    /** As {@link #withEarlier}, for each id alone. */
    static Map<String, Set<String>> eachWithEarlier(Connection connection, List<String> ids) throws SQLException {
        Set<String> renamed = newAmong(connection, ids);
        Map<String, Set<String>> all = new HashMap<>();
        for (String id : ids) {
            all.put(id, renamed.contains(id) ? withEarlier(connection, List.of(id)) : Set.of(id));
        }
        return all;
    }

    /** Returns those that a message got in place of another. */
    private static Set<String> newAmong(Connection connection, List<String> ids) throws SQLException {
        Set<String> found = new TreeSet<>();
        for (List<String> part : Sql.partition(ids, IDS_PER_QUERY)) {
            found.addAll(Sql.query(connection, "select new_id from backstop_id_change where new_id in ("
                    + Sql.placeholders(part.size()) + ")", row -> row.getString(1), part.toArray()));
        }
        return found;
    }

    /** Returns these ids with all earlier and later ones. */
    static Set<String> around(Connection connection, Collection<String> ids) throws SQLException {
        Set<String> all = withEarlier(connection, ids);
        all.addAll(withLater(connection, ids));
        return all;
    }

    static Set<String> withEarlier(Connection connection, Collection<String> ids) throws SQLException {
        return follow(connection, "select old_id from backstop_id_change where new_id", ids);
    }

    /** Returns the ids that came after this one, or after any that ends as the text. */
    static Set<String> after(Connection connection, String text) throws SQLException {
        String select = "select new_id from backstop_id_change where ";
        String ending = IdSearch.ending(text).orElse("");
        List<String> next = ending.isEmpty()
                ? Sql.query(connection, select + "old_id = ?", row -> row.getString(1), IdSearch.whole(text))
                : Sql.query(connection, select + IdLookup.endsAs("old_id"), row -> row.getString(1), ending);
        return withLater(connection, next);
    }

    static Set<String> withLater(Connection connection, Collection<String> ids) throws SQLException {
        return follow(connection, "select new_id from backstop_id_change where old_id", ids);
    }

    private static Set<String> follow(Connection connection, String select, Collection<String> start)
            throws SQLException {
        Set<String> all = new TreeSet<>(start);
        List<String> open = List.copyOf(all);
        while (!open.isEmpty()) {
            List<String> found = new ArrayList<>();
            for (List<String> part : Sql.partition(open, IDS_PER_QUERY)) {
                found.addAll(Sql.query(connection, select + " in (" + Sql.placeholders(part.size()) + ")",
                        row -> row.getString(1), part.toArray()));
            }
            open = found.stream().distinct().filter(id -> !all.contains(id)).toList();
            all.addAll(open);
        }
        return all;
    }

    /** Removes the changes that no longer lead to an entry. */
    static void prune(Connection connection) throws SQLException {
        Sql.update(connection, "delete from backstop_id_change c "
                + "where not exists (select 1 from backstop_entry where message_id = c.old_id) "
                + "and not exists (select 1 from backstop_entry where message_id = c.new_id)");
    }
}
