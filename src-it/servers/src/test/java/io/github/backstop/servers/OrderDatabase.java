// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The order example's H2 database, served over TCP on the loopback address. */
final class OrderDatabase implements AutoCloseable {

    private final org.h2.tools.Server server;
    private final Connection connection;

    OrderDatabase(Path directory, Path schema, int port) throws SQLException, IOException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        connection = DriverManager.getConnection("jdbc:h2:" + directory.resolve("orders"), "orders", "db-secret");
        try (Statement statement = connection.createStatement()) {
            statement.execute(Files.readString(schema));
            // H2 would repeat its last answer after a recovery has committed a prepared transaction
            statement.execute("SET OPTIMIZE_REUSE_RESULTS 0");
        }
        server = org.h2.tools.Server.createTcpServer("-tcpPort", String.valueOf(port), "-tcpDaemon", "-baseDir",
                directory.toString()).start();
    }

    int port() {
        return server.getPort();
    }

    /** Returns the ids of the committed orders. */
    List<String> orders() throws SQLException {
        return ids("SELECT ID FROM ORDERS ORDER BY ID");
    }

    /** Returns the names of the prepared transactions. */
    List<String> inDoubt() throws SQLException {
        return ids("SELECT TRANSACTION_NAME FROM INFORMATION_SCHEMA.IN_DOUBT");
    }

    private List<String> ids(String query) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
            List<String> ids = new ArrayList<>();
            while (rows.next()) {
                ids.add(rows.getString(1));
            }
            return ids;
        }
    }

    @Override
    public void close() throws SQLException {
        server.stop();
        connection.close();
    }
}
