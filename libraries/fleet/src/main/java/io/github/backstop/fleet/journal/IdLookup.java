// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.port.failure.IdSearch;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns what an operator has typed into the ids under which the journal has that message's entries. */
final class IdLookup {

    private static final int MOST_MATCHES = 100;
    /** A copy can have no entry under its own id. */
    private static final String KNOWN_IDS = "select message_id from backstop_entry where %s "
            + "union select new_id from backstop_id_change where %s limit " + (MOST_MATCHES + 1);

    private IdLookup() { }

    /** Takes a whole id in any spelling, or its end. */
    static Set<String> forFinding(Connection connection, String text) throws SQLException {
        List<String> ids = spelledAs(connection, text);
        return IdChanges.around(connection, ids.isEmpty() ? endingAs(connection, text) : ids);
    }

    /** Takes only a whole id. The answer has it even if the journal does not know it. */
    static Set<String> forActing(Connection connection, String text) throws SQLException {
        List<String> ids = spelledAs(connection, text);
        if (ids.isEmpty() && !endingAs(connection, text).isEmpty()) {
            throw new IllegalArgumentException(text.strip() + " is only the end of a message id. Give the whole id.");
        }
        return IdChanges.around(connection, ids.isEmpty() ? List.of(IdSearch.whole(text)) : ids);
    }

    /** Only an id of another provider than IBM MQ, in another spelling than its own, costs a scan. */
    private static List<String> spelledAs(Connection connection, String text) throws SQLException {
        String whole = IdSearch.whole(text);
        if (whole.isEmpty()) {
            return List.of();
        }
        if (IdSearch.isId(whole) || !Sql.query(connection, "select 1 from backstop_entry where message_id = ? limit 1",
                row -> 1, whole).isEmpty()) {
            return List.of(whole);
        }
        return known(connection, "lower(message_id) = ?", "lower(new_id) = ?", "id:" + IdSearch.plain(whole));
    }

    private static List<String> endingAs(Connection connection, String text) throws SQLException {
        Optional<String> ending = IdSearch.ending(text);
        return ending.isEmpty() ? List.of() : known(connection, endsAs("message_id"), endsAs("new_id"), ending.get());
    }

    private static List<String> known(Connection connection, String ofEntry, String ofChange, String value)
            throws SQLException {
        List<String> ids = Sql.query(connection, KNOWN_IDS.formatted(ofEntry, ofChange), row -> row.getString(1),
                value, value);
        if (ids.size() > MOST_MATCHES) {
            throw new IllegalArgumentException("More than " + MOST_MATCHES + " message ids match " + value
                    + ". Give the whole id.");
        }
        return ids;
    }

    /** Returns the condition that the column has the parameter as its {@link IdSearch#ending}. */
    static String endsAs(String column) {
        return "lower(right(" + column + ", " + IdSearch.ENDING_LENGTH + ")) = ?";
    }
}
