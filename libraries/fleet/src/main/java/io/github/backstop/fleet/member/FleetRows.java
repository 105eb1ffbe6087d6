// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.platform.recovery.Orphans;
import io.github.backstop.port.status.FailingMessages;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.StatusDetails;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tables of servers and their ports. */
final class FleetRows {
    /** A server writes every second, and counts as gone after this. */
    static final Duration SILENCE = Duration.ofSeconds(15);
    static final String ANSWERS = "(not s.has_left and s.seen_at > " + Sql.ago(SILENCE) + ")";
    static final String SERVER = "s.id, s.name, s.seen_at, s.has_left, s.adapter, s.console, s.client, s.orphans, "
            + ANSWERS + " as answers";

    private static final Duration FORGOTTEN = Duration.ofDays(1);
    private static final String DOUBT = "doubt";
    private static final String CONDITION =
            "state, stopped_by, label, tone, summary, may_start, may_stop, stop_scope, waits_for, traits, fault, "
            + "remedy, facts";
    private static final List<String> FIGURES = List.of("delivered", "committed", "rolled_back", "moved",
            "moved_by_operators", "active_sessions", "maximum_sessions");
    /** In the order of {@link #columns}, which ends with the key. */
    private static final String REPORTED = "application, destination, reason, stall, " + CONDITION + ", "
            + String.join(", ", FIGURES) + ", retrying, failing, first_move, cause, flows";
    private static final String VALUES = Sql.placeholders(REPORTED.split(",", -1).length);

    private static final String FLOWS = "coalesce(flows, false)";

    private FleetRows() {
    }

    /** Returns false if the server had no row, so that it has none for its ports either. */
    static boolean heartbeat(Connection connection, String id, String name, String publicKey, Releases releases,
            List<Orphans> orphans) throws SQLException {
        String listings = Orphans.write(orphans.stream());
        if (Sql.update(connection, "update backstop_server set seen_at = current_timestamp, adapter = ?, client = ?, "
                + "orphans = ? where id = ?", releases.adapter(), releases.client(), listings, id) > 0) {
            return true;
        }
        Sql.update(connection, "insert into backstop_server (id, name, seen_at, public_key, adapter, console, client, "
                + "orphans) values (?, ?, current_timestamp, ?, ?, ?, ?, ?)", id, name, publicKey, releases.adapter(),
                releases.console(), releases.client(), listings);
        return false;
    }

    static int leave(Connection connection, String id) throws SQLException {
        return Sql.update(connection, "update backstop_server set has_left = true where id = ?", id);
    }

    /** Forgets the servers that have been silent for long, and the earlier runs of one that is back. */
    static void forgetGone(Connection connection, String name) throws SQLException {
        forget(connection, Sql.query(connection, "select id from backstop_server s where not " + ANSWERS
                + " and (name = ? or seen_at < " + Sql.ago(FORGOTTEN) + ") for update skip locked",
                row -> row.getString(1), name));
    }

    /**
     * Forgets the gone servers whose last port this is, and returns their number. Without their rows, no view of any
     * release shows them. One that was only cut off lists itself again.
     */
    static int forgetWithLastPort(Connection connection, String port) throws SQLException {
        List<String> ids = Sql.query(connection, "select id from backstop_server s where not has_left and not "
                + ANSWERS + " and (id in (select server from backstop_port where port = ?) or name in (select server "
                + "from backstop_known_port where port = ?)) and name not in (select server from backstop_known_port "
                + "where port <> ?) for update skip locked", row -> row.getString(1), port, port, port);
        forget(connection, ids);
        return ids.size();
    }

    private static void forget(Connection connection, List<String> ids) throws SQLException {
        for (String id : ids) {
            Sql.update(connection, "delete from backstop_command where server = ?", id);
            withdrawAll(connection, id);
            Sql.update(connection, "delete from backstop_server where id = ?", id);
        }
    }

    static void withdrawAll(Connection connection, String server) throws SQLException {
        Sql.update(connection, "delete from backstop_port where server = ?", server);
    }

    static void withdraw(Connection connection, String server, List<String> ports) throws SQLException {
        Sql.batch(connection, "delete from backstop_port where server = ? and port = ?",
                ports.stream().map(port -> new Object[] {server, port}).toList());
    }

    private static void insert(Connection connection, String server, List<PortReport> ports) throws SQLException {
        Sql.batch(connection, "insert into backstop_port (" + REPORTED + ", server, port) values (" + VALUES
                + ", ?, ?)", ports.stream().map(report -> columns(server, report)).toList());
    }

    /**
     * For an update in place, PostgreSQL logs only the bytes that differ, and leaves the index alone. A row that is
     * new, or missing after a failover to a replica that lagged, is inserted.
     */
    static void publish(Connection connection, String server, List<PortReport> ports) throws SQLException {
        int[] counts = Sql.countedBatch(connection, "update backstop_port set (" + REPORTED + ") = (" + VALUES
                + ") where server = ? and port = ?", ports.stream().map(report -> columns(server, report)).toList());
        insert(connection, server,
                IntStream.range(0, counts.length).filter(i -> counts[i] == 0).mapToObj(ports::get).toList());
    }

    private static Object[] columns(String server, PortReport report) {
        PortCondition condition = report.condition();
        PortFigures figures = report.figures();
        return new Object[] {report.application(), report.destination(), report.reason(),
            report.stall(), condition.state(), condition.stoppedBy(), condition.label(), condition.tone(),
            condition.summary(), condition.mayStart(), condition.mayStop(), condition.status().scope().name(),
            condition.status().waitNames(), condition.details().traitNames(), condition.details().fault().problem(),
            condition.details().fault().remedy(), facts(report),
            figures.delivered(), figures.committed(), figures.rolledBack(), figures.moved(),
            figures.movedByOperators(), figures.activeSessions(), figures.maximumSessions(),
            figures.retrying(), figures.failing().count(), figures.failing().firstMoveTime(),
            condition.status().cause(), report.flows(), server, report.port()};
    }

    private static String facts(PortReport own) {
        SortedMap<String, String> facts = new TreeMap<>(own.condition().details().facts());
        Doubt doubt = own.doubts().getOrDefault(own.server(), Doubt.NONE);
        if (doubt != Doubt.NONE) {
            facts.put(DOUBT, doubt.name());
        }
        return FactsColumn.write(facts);
    }

    static List<FleetServer> servers(Connection connection) throws SQLException {
        return Sql.query(connection, "select " + SERVER + " from backstop_server s order by name, seen_at",
                FleetRows::server);
    }

    /** Lets the database add up, so that the rows grow with the ports and not with the servers. */
    static List<PortReport> ofOthers(Connection connection, String self) throws SQLException {
        return Sql.query(connection, "select port, min(application) as application, min(destination) as destination, "
                + "count(*) as servers, min(s.name) as first_server, max(stall) as stall, "
                + "(array_agg(reason order by failing desc, reason desc))[1] as reason, "
                + "(array_agg(cause order by failing desc, reason desc))[1] as cause, "
                + "bool_and(" + FLOWS + ") as flows, "
                + "array_agg(s.name) filter (where facts like '%" + DOUBT + "=%') as doubted, "
                + "max(retrying) as retrying, sum(retrying) as retrying_sum, max(failing) as failing, "
                + "coalesce(min(nullif(first_move, '')), '') as first_move, " + CONDITION + ", "
                + FIGURES.stream().map(name -> "sum(" + name + ") as " + name).collect(Collectors.joining(", "))
                + " from backstop_port p join backstop_server s on s.id = p.server where s.id <> ? and " + ANSWERS
                + " group by port, " + CONDITION, row -> new PortReport(row.getString("port"),
                        row.getString("application"), row.getString("destination"), condition(row),
                        row.getString("reason"), row.getString("stall"), row.getBoolean("flows"), figures(row),
                        row.getInt("servers"), row.getString("first_server"), doubts(row)), self);
    }

    private static Map<String, Doubt> doubts(ResultSet row) throws SQLException {
        Array names = row.getArray("doubted");
        if (names == null) {
            return Map.of();
        }
        Doubt doubt = Doubt.named(FactsColumn.read(row.getString("facts")).get(DOUBT));
        return Stream.of((String[]) names.getArray()).distinct().collect(Collectors.toMap(name -> name, name -> doubt));
    }

    static List<ServerPort> ofPort(Connection connection, String port) throws SQLException {
        return ofPorts(connection, List.of(port)).getOrDefault(port, List.of());
    }

    static Map<String, List<ServerPort>> ofPorts(Connection connection, List<String> ports) throws SQLException {
        String query = "select p.*, retrying as retrying_sum, " + SERVER + " from backstop_server s join backstop_port "
                + "p on p.server = s.id where port in (" + Sql.placeholders(ports.size()) + ") order by name, seen_at";
        return Sql.query(connection, query, row -> Map.entry(row.getString("port"), serverPort(row)), ports.toArray())
                .stream().collect(Collectors.groupingBy(Map.Entry::getKey,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    private static ServerPort serverPort(ResultSet row) throws SQLException {
        return new ServerPort(server(row), condition(row), row.getString("reason"), row.getString("stall"),
                figures(row));
    }

    /** Returns these servers by their ports, apart from those that were retired there. */
    static Map<String, List<FleetServer>> byPort(Connection connection, List<FleetServer> servers) throws SQLException {
        Map<String, List<FleetServer>> found = new HashMap<>();
        for (FleetServer server : servers) {
            Sql.query(connection, "select port from backstop_port where server = ? and port in (select port from "
                    + "backstop_known_port where server = ?)", row -> row.getString(1), server.id(), server.name())
                    .forEach(port -> found.computeIfAbsent(port, any -> new ArrayList<>()).add(server));
        }
        return found;
    }

    static FleetServer server(ResultSet row) throws SQLException {
        FleetServer.Presence absence = row.getBoolean("has_left") ? FleetServer.Presence.LEFT
                : FleetServer.Presence.GONE;
        return new FleetServer(row.getString("id"), row.getString("name"),
                row.getBoolean("answers") ? FleetServer.Presence.PRESENT : absence,
                Sql.instant(row, "seen_at").orElseThrow(),
                Releases.stored(row.getString("adapter"), row.getString("console"), row.getString("client")),
                Orphans.read(row.getString("orphans")));
    }

    private static PortCondition condition(ResultSet row) throws SQLException {
        Map<String, String> fields = new HashMap<>(Map.of("condition", row.getString("label"),
                "state", row.getString("state"), "stoppedBy", row.getString("stopped_by")));
        // These are null in a row from before 0.8.0.
        Map<String, String> later = Map.of("scope", "stop_scope", "waitsFor", "waits_for", "cause", "cause");
        for (Map.Entry<String, String> field : later.entrySet()) {
            fields.put(field.getKey(), Objects.toString(row.getString(field.getValue()), ""));
        }
        return new PortCondition(PortStatus.read(fields),
                details(row), row.getString("tone"), row.getBoolean("may_start"), row.getBoolean("may_stop"));
    }

    private static StatusDetails details(ResultSet row) throws SQLException {
        Map<String, String> fields = new HashMap<>(FactsColumn.read(row.getString("facts")));
        fields.putAll(Map.of("traits", row.getString("traits"), "fault", row.getString("fault"),
                "remedy", row.getString("remedy")));
        return StatusDetails.read(fields);
    }

    private static PortFigures figures(ResultSet row) throws SQLException {
        return new PortFigures(row.getLong("delivered"), row.getLong("committed"), row.getLong("rolled_back"),
                row.getLong("moved"), row.getLong("active_sessions"), row.getLong("maximum_sessions"),
                row.getLong("retrying"), row.getLong("retrying_sum"),
                FailingMessages.of(row.getLong("failing"), row.getString("first_move")),
                row.getLong("moved_by_operators"));
    }
}
