// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The table of ports that should run. */
final class KnownPortRows {
    private static final Duration REPLACED = Duration.ofDays(1);

    /** A port on one server. */
    record Row(String port, String application, String destination, KnownPort.Queues queues, String refusal,
            boolean hasRun) {
        Row refused(String reason) {
            return new Row(port, application, destination, queues, reason, hasRun);
        }
    }

    private KnownPortRows() {
    }

    static Map<String, Row> ofServer(Connection connection, String server) throws SQLException {
        return Sql.query(connection, "select * from backstop_known_port where server = ?",
                row -> new Row(row.getString("port"), row.getString("application"), row.getString("destination"),
                        queues(row), row.getString("refusal"), Sql.instant(row, "ran_at").isPresent()), server)
                .stream().collect(Collectors.toMap(Row::port, row -> row));
    }

    static void save(Connection connection, String server, Row row) throws SQLException {
        Object[] values = {row.application(), row.destination(), row.queues().queueManagerId(), row.queues().input(),
            row.queues().inputBase(), row.queues().backout(), row.refusal(), row.port(), server};
        if (Sql.update(connection, "update backstop_known_port set application = ?, destination = ?, "
                + "queue_manager_id = ?, input_queue = ?, input_base = ?, backout_queue = ?, refusal = ? "
                + "where port = ? and server = ?", values) == 0) {
            Sql.update(connection, "insert into backstop_known_port (application, destination, queue_manager_id, "
                    + "input_queue, input_base, backout_queue, refusal, port, server) values ("
                    + Sql.placeholders(9) + ")", values);
        }
    }

    /** Notes that the ports run now. A server that has not had them for a day has been replaced by this one. */
    static void running(Connection connection, String server, Collection<String> ports) throws SQLException {
        List<Object[]> rows = ports.stream().sorted().map(port -> new Object[] {port, server}).toList();
        Sql.batch(connection, "update backstop_known_port set ran_at = current_timestamp where port = ? and server = ?",
                rows);
        Sql.batch(connection, "delete from backstop_known_port k where port = ? and server <> ? and (ran_at is null "
                + "or ran_at < " + Sql.ago(REPLACED) + ") and not exists (select 1 from backstop_server s "
                + "where s.name = k.server)", rows);
    }

    static void remove(Connection connection, String server, String port) throws SQLException {
        Sql.update(connection, "delete from backstop_known_port where port = ? and server = ?", port, server);
    }

    /** Returns the number of servers that were remembered for it. */
    static int retire(Connection connection, String port) throws SQLException {
        return Sql.update(connection, "delete from backstop_known_port where port = ?", port);
    }

    /** Lets the database choose each port's latest row, so that the answer does not grow with the servers. */
    static List<KnownPort> all(Connection connection) throws SQLException {
        Map<String, List<KnownPort.Refusal>> refusals = Sql.query(connection, "select port, server, refusal from "
                + "backstop_known_port k where refusal <> '' and not exists (select 1 from backstop_server s "
                + "where s.name = k.server and s.has_left) order by server", row -> Map.entry(row.getString("port"),
                        new KnownPort.Refusal(row.getString("server"), row.getString("refusal")))).stream()
                .collect(Collectors.groupingBy(Map.Entry::getKey,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
        return Sql.query(connection, "select * from (select k.*, count(s.name) over (partition by port) as servers, "
                + "row_number() over (partition by port order by ran_at desc nulls last, server) as place "
                + "from backstop_known_port k left join (select distinct name from backstop_server where not has_left) "
                + "s on s.name = k.server) ranked where place = 1 order by port",
                row -> new KnownPort(row.getString("port"), row.getString("application"), row.getString("destination"),
                        queues(row), row.getInt("servers"), Sql.instant(row, "ran_at"),
                        refusals.getOrDefault(row.getString("port"), List.of())));
    }

    private static KnownPort.Queues queues(ResultSet row) throws SQLException {
        return new KnownPort.Queues(row.getString("queue_manager_id"), row.getString("input_queue"),
                row.getString("input_base"), row.getString("backout_queue"));
    }
}
