// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.watch.Alert.Mark;
import io.github.backstop.fleet.watch.Trouble.Kind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of troubles that have been reported. It lets one server report for all. A port's alert has its marks
 * in the column of the witnesses.
 */
final class AlertRows {
    private static final String ONE = " where kind = ? and subject = ?";
    /** A port's name can have any printable character. */
    private static final String SEPARATOR = "\u001e";

    private AlertRows() {
    }

    /** Leaves out the kinds of a later release. */
    static Map<Trouble.Key, Alert> all(Connection connection) throws SQLException {
        Object[] kinds = Stream.of(Kind.values()).map(Enum::name).toArray();
        return Sql.query(connection, "select kind, subject, messages, actions, witnesses, servers, raised_at < "
                + Sql.ago(Alert.REPEATED) + " as aged from backstop_alert where kind in ("
                + Sql.placeholders(kinds.length) + ")", AlertRows::read, kinds).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Map.Entry<Trouble.Key, Alert> read(ResultSet row) throws SQLException {
        Trouble.Key key = new Trouble.Key(Kind.valueOf(row.getString("kind")), row.getString("subject"));
        Set<String> names = new HashSet<>(split(row.getString("witnesses")));
        Set<Mark> marks = EnumSet.noneOf(Mark.class);
        for (Mark mark : Mark.values()) {
            if (key.isOfPort() && names.remove(mark.name())) {
                marks.add(mark);
            }
        }
        return Map.entry(key, new Alert(row.getLong("messages"), row.getBoolean("aged"),
                split(row.getString("actions")), new Witnesses(names, row.getInt("servers")), marks));
    }

    /** Records that the trouble has just been reported. */
    static void reported(Connection connection, Trouble.Key key, Alert alert) throws SQLException {
        remove(connection, key);
        Sql.update(connection, "insert into backstop_alert (messages, actions, witnesses, servers, kind, subject) "
                + "values (?, ?, ?, ?, ?, ?)", columns(key, alert));
    }

    /** Keeps the time of its last report. */
    static void update(Connection connection, Trouble.Key key, Alert alert) throws SQLException {
        Sql.update(connection, "update backstop_alert set messages = ?, actions = ?, witnesses = ?, servers = ?" + ONE,
                columns(key, alert));
    }

    static void remove(Connection connection, Trouble.Key key) throws SQLException {
        Sql.update(connection, "delete from backstop_alert" + ONE, key.kind().name(), key.subject());
    }

    private static Object[] columns(Trouble.Key key, Alert alert) {
        Set<String> names = new TreeSet<>(alert.witnesses().names());
        alert.marks().forEach(mark -> names.add(mark.name()));
        return new Object[] {alert.messages(), String.join(SEPARATOR, alert.actions()),
            String.join(SEPARATOR, names), alert.witnesses().servers(), key.kind().name(), key.subject()};
    }

    private static List<String> split(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(SEPARATOR, -1));
    }
}
