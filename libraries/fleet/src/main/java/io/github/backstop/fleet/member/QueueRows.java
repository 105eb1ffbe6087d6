// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.ports.MessageCount;
import io.github.backstop.fleet.ports.QueueFigures;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of queue figures. It has one row for a port, however many servers have it. PostgreSQL only. */
final class QueueRows {
    private static final Duration ASKED = Duration.ofSeconds(10);
    private static final Duration DUE = Duration.ofSeconds(1);
    private static final Duration OUTDATED = Duration.ofSeconds(15);
    private static final Duration FORGOTTEN = Duration.ofDays(1);
    /** No queue or queue manager has these in its name. */
    private static final String FIELD = "\u001f";
    private static final String LINE = "\u001e";

    private QueueRows() {
    }

    /** @param servers the name of the server that is to report, by port. One order of rows rules out a deadlock. */
    static void ask(Connection connection, SortedMap<String, String> servers) throws SQLException {
        Sql.batch(connection, "insert into backstop_port_queues (port, server) values (?, ?) on conflict (port) "
                + "do update set server = excluded.server, asked_at = current_timestamp",
                servers.entrySet().stream().map(port -> new Object[] {port.getKey(), port.getValue()}).toList());
        Sql.update(connection, "delete from backstop_port_queues where port in (select port from backstop_port_queues "
                + "where asked_at < " + Sql.ago(FORGOTTEN) + " for update skip locked)");
    }

    /** Returns the ports about which this server is asked, unless it has just answered. */
    static List<String> due(Connection connection, String server) throws SQLException {
        return Sql.query(connection, "select port from backstop_port_queues where server = ? and asked_at > "
                + Sql.ago(ASKED) + " and (read_at is null or read_at < " + Sql.ago(DUE) + ")",
                row -> row.getString(1), server);
    }

    static void answer(Connection connection, SortedMap<String, QueueReport> reports) throws SQLException {
        Sql.batch(connection, "update backstop_port_queues set read_at = current_timestamp, waiting = ?, "
                + "waiting_capped = ?, backed_out = ?, backed_out_capped = ?, dead_lettered = ?, oldest = ?, "
                + "cause = ?, cause_count = ?, polled_at = ?, queues = ?, own = ? where port = ?",
                reports.entrySet().stream().map(port -> columns(port.getKey(), port.getValue())).toList());
    }

    private static Object[] columns(String port, QueueReport report) {
        QueueFigures figures = report.figures();
        return new Object[] {figures.waiting().value(), figures.waiting().atLeast(), figures.backedOut().value(),
            figures.backedOut().atLeast(), figures.deadLettered().value(), figures.oldest().orElse(null),
            figures.cause(), figures.causeCount(), figures.polledAt().orElse(null), text(report.queues()),
            text(report.own()), port};
    }

    /** Returns the recent answers by port. */
    static Map<String, QueueReport> read(Connection connection) throws SQLException {
        return Sql.query(connection, "select * from backstop_port_queues where read_at > " + Sql.ago(OUTDATED),
                row -> Map.entry(row.getString("port"), report(row))).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static QueueReport report(ResultSet row) throws SQLException {
        return new QueueReport(new QueueFigures(
                new MessageCount(row.getLong("waiting"), row.getBoolean("waiting_capped")),
                new MessageCount(row.getLong("backed_out"), row.getBoolean("backed_out_capped")),
                MessageCount.of(row.getLong("dead_lettered")), Sql.instant(row, "oldest"), row.getString("cause"),
                row.getLong("cause_count"), Sql.instant(row, "polled_at")),
                totals(row.getString("queues")), totals(row.getString("own")));
    }

    private static String text(List<QueueReport.Total> totals) {
        return totals.stream().map(total -> String.join(FIELD, total.queueManager(), total.queue(),
                String.valueOf(total.deadLetter()), String.valueOf(total.count()))).collect(Collectors.joining(LINE));
    }

    private static List<QueueReport.Total> totals(String text) {
        return Stream.of(text.split(LINE, -1)).filter(line -> !line.isEmpty()).map(line -> line.split(FIELD, -1))
                .map(fields -> new QueueReport.Total(fields[0], fields[1], Boolean.parseBoolean(fields[2]),
                        Long.parseLong(fields[3]))).toList();
    }
}
