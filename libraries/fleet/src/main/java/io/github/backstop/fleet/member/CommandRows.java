// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.ports.CommandEffect;
import io.github.backstop.fleet.ports.PortCommand;
import io.github.backstop.port.status.Condition;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The tables of commands and of fleet-wide stops. */
final class CommandRows {

    /**
     * One operator's request has one id, on all its ports and servers.
     *
     * @param isFleetStop whether it is the stop that holds for all servers
     */
    record Command(String id, String port, PortCommand verb, String operator, boolean isFleetStop) {
        Command(String id, String port, PortCommand verb, String operator) {
            this(id, port, verb, operator, false);
        }
    }

    /**
     * @param effect empty if the server refused
     * @param text   the effect in words, or why the server refused
     */
    record Result(Optional<CommandEffect> effect, String text) {
    }

    /** @param result empty until the server has carried the command out */
    record Answer(String port, FleetServer server, Optional<Result> result) {
    }

    private CommandRows() {
    }

    /** Replaces what the servers have not carried out yet. One that is cut off finds the command when it is back. */
    static void send(Connection connection, Command command, List<FleetServer> servers) throws SQLException {
        Sql.batch(connection, "insert into backstop_command (server, port, id, verb, operator_name) "
                + "values (?, ?, ?, ?, ?) on conflict (server, port) do update set id = excluded.id, "
                + "verb = excluded.verb, operator_name = excluded.operator_name, result = null",
                servers.stream().map(server -> new Object[] {server.id(), command.port(), command.id(),
                    command.verb().name(), command.operator()}).toList());
    }

    /** Records or lifts the stop for servers that start later. */
    static void remember(Connection connection, Command command) throws SQLException {
        Sql.update(connection, "delete from backstop_fleet_stop where port = ?", command.port());
        if (command.verb() == PortCommand.STOP) {
            Sql.update(connection, "insert into backstop_fleet_stop (port, id, operator_name) values (?, ?, ?)",
                    command.port(), command.id(), command.operator());
        }
    }

    static Map<String, FleetStop> stops(Connection connection) throws SQLException {
        return Sql.query(connection, "select * from backstop_fleet_stop", row -> Map.entry(row.getString("port"),
                new FleetStop(row.getString("id"), row.getString("operator_name"),
                        Sql.instant(row, "stopped_at").orElseThrow())))
                .stream().collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** The fleet's stop has its command's id, whichever release has sent that. */
    static List<Command> open(Connection connection, String server) throws SQLException {
        return Sql.query(connection, "select c.id, c.port, verb, c.operator_name, s.id is not null as is_fleet_stop "
                + "from backstop_command c left join backstop_fleet_stop s on s.port = c.port and s.id = c.id "
                + "where server = ? and result is null", row -> new Command(row.getString("id"), row.getString("port"),
                        PortCommand.valueOf(row.getString("verb")), row.getString("operator_name"),
                        row.getBoolean("is_fleet_stop")), server);
    }

    /** Writes in the order of the ports, as {@link #send} is called, so that the two cannot deadlock. */
    static void answer(Connection connection, String server, Map<Command, Result> results) throws SQLException {
        Sql.batch(connection, "update backstop_command set done = ?, result = ?, label = ?, reason = ? "
                + "where server = ? and port = ? and id = ?", results.keySet().stream()
                        .sorted(Comparator.comparing(Command::port)).map(command -> {
                            Optional<CommandEffect> effect = results.get(command).effect();
                            return new Object[] {effect.isPresent(), results.get(command).text(),
                                effect.map(done -> done.condition().label()).orElse(""),
                                effect.map(CommandEffect::reason).orElse(""), server, command.port(), command.id()};
                        }).toList());
    }

    /** Leaves out a server for which a later command has replaced this one. */
    static List<Answer> answers(Connection connection, String id) throws SQLException {
        return Sql.query(connection, "select port, done, result, label, reason, " + FleetRows.SERVER
                + " from backstop_command c join backstop_server s on s.id = c.server where c.id = ? order by name",
                row -> new Answer(row.getString("port"), FleetRows.server(row), result(row)), id);
    }

    private static Optional<Result> result(ResultSet row) throws SQLException {
        String text = row.getString("result");
        if (text == null || !row.getBoolean("done")) {
            return Optional.ofNullable(text).map(refusal -> new Result(Optional.empty(), refusal));
        }
        Condition condition = Condition.named(Objects.toString(row.getString("label"), "")).orElse(Condition.PROBLEM);
        return Optional.of(new Result(
                Optional.of(new CommandEffect(condition, Objects.toString(row.getString("reason"), text))), text));
    }
}
