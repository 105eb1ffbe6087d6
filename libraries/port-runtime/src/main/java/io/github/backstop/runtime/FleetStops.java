// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.common.ServerProperties;
import io.github.backstop.port.journal.JournalDirectory;
import io.github.backstop.port.journal.KeptStops;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Reads from the shared journal who has stopped which port on all servers. The console writes that table. */
final class FleetStops {
    private static final String TABLE = "backstop_fleet_stop";

    private static CompletableFuture<Map<String, String>> reading = CompletableFuture.completedFuture(Map.of());

    private FleetStops() {
    }

    /** Returns the operators by port. Ports that ask meanwhile share the query: a silent database costs one thread. */
    static synchronized CompletableFuture<Map<String, String>> read(String dataSource) {
        if (reading.isDone()) {
            reading = CompletableFuture.supplyAsync(() -> query(dataSource), task -> {
                // not the server's thread, which it could block, and without the context of the deployment
                DaemonThreads.detached("backstop-fleet-stops", task).start();
            });
        }
        return reading;
    }

    /** Returns what the last answer was, also before a restart. */
    static KeptStops kept() {
        return new KeptStops(JournalDirectory.of(ServerProperties.ofThisServer().all()));
    }

    @SuppressWarnings("BanJNDI") // the administrator sets the name
    private static Map<String, String> query(String dataSource) {
        try (Connection connection = InitialContext.<DataSource>doLookup(dataSource).getConnection()) {
            connection.setAutoCommit(true);
            try (Statement statement = connection.createStatement()) {
                Map<String, String> stops = hasTable(statement) ? stops(statement) : Map.of();
                kept().keep(stops);
                return stops;
            }
        } catch (NamingException | SQLException e) {
            throw new IllegalStateException(e.toString(), e);
        }
    }

    /** A journal that only earlier releases have opened lacks it. */
    private static boolean hasTable(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("select to_regclass('" + TABLE + "') is not null")) {
            return row.next() && row.getBoolean(1);
        }
    }

    private static Map<String, String> stops(Statement statement) throws SQLException {
        Map<String, String> stops = new HashMap<>();
        try (ResultSet rows = statement.executeQuery("select port, operator_name from " + TABLE)) {
            while (rows.next()) {
                stops.put(rows.getString(1), rows.getString(2));
            }
        }
        return stops;
    }
}
