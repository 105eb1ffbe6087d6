// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The table of calls. A row lives for as long as its caller waits. */
final class CallRows {
    private static final Duration FORGOTTEN = Duration.ofDays(1);

    record Callee(String id, String name, String publicKey) {
    }

    /** @param age since its caller made it */
    record Call(String id, String request, String replyKey, Duration age) {
        /** Returns whether its caller may have given up, and told the operator so. */
        boolean late() {
            return age.compareTo(FleetRows.SILENCE) > 0;
        }
    }

    record Standing(Optional<String> reply, boolean calleeAnswers) {
    }

    private CallRows() {
    }

    /** Returns another server that has the port: the preferred one, if that still does. */
    static Optional<Callee> callee(Connection connection, String port, String self, String preferred)
            throws SQLException {
        return first(connection, " order by", port, self, preferred);
    }

    /** The same among those whose consumer has opened. One that cannot open it now comes last. */
    static Optional<Callee> holder(Connection connection, String port, String self, String preferred)
            throws SQLException {
        return first(connection, " and (p.state = 'STARTED' or p.delivered > 0) "
                + "order by p.waits_for like '%CONNECTION%',", port, self, preferred);
    }

    static Optional<Callee> withId(Connection connection, String id) throws SQLException {
        return Sql.query(connection, "select name, public_key from backstop_server s where id = ? and public_key <> '' "
                + "and " + FleetRows.ANSWERS, row -> new Callee(id, row.getString(1), row.getString(2)), id).stream()
                .findFirst();
    }

    private static Optional<Callee> first(Connection connection, String choice, String port, String self,
            String preferred) throws SQLException {
        return Sql.query(connection, "select s.id, s.name, s.public_key from backstop_server s join backstop_port p "
                + "on p.server = s.id where p.port = ? and s.id <> ? and s.public_key <> '' and " + FleetRows.ANSWERS
                + choice + " s.id = ? desc, s.id limit 1", row -> new Callee(row.getString(1), row.getString(2),
                        row.getString(3)), port, self, preferred).stream().findFirst();
    }

    static int send(Connection connection, String id, Callee callee, String request, String replyKey)
            throws SQLException {
        return Sql.update(connection, "insert into backstop_call (id, server, request, reply_key) values (?, ?, ?, ?)",
                id, callee.id(), request, replyKey);
    }

    static List<Call> open(Connection connection, String server) throws SQLException {
        return Sql.query(connection, "select id, request, reply_key, "
                + "cast(1000 * extract(epoch from current_timestamp - made_at) as bigint)"
                + " from backstop_call where server = ? and reply is null", row -> new Call(row.getString(1),
                        row.getString(2), row.getString(3), Duration.ofMillis(row.getLong(4))), server);
    }

    static int answer(Connection connection, String id, String reply) throws SQLException {
        return Sql.update(connection, "update backstop_call set reply = ?, request = '' where id = ?", reply, id);
    }

    static Standing standing(Connection connection, String id) throws SQLException {
        return Sql.query(connection, "select reply, " + FleetRows.ANSWERS + " from backstop_call c "
                + "left join backstop_server s on s.id = c.server where c.id = ?",
                row -> new Standing(Optional.ofNullable(row.getString(1)), row.getBoolean(2)), id).stream().findFirst()
                .orElse(new Standing(Optional.empty(), false));
    }

    /** Also removes the calls of callers that died. */
    static int remove(Connection connection, String id) throws SQLException {
        return Sql.update(connection, "delete from backstop_call where id in (select id from backstop_call where "
                + "id = ? or made_at < " + Sql.ago(FORGOTTEN) + " for update skip locked)", id);
    }
}
