// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A database server of the test's own, in a process that listens on the loopback address. */
public abstract class DatabaseServer implements AutoCloseable {
    /** The administrator. */
    public static final String USER = "ledger";
    public static final String PASSWORD = "db-secret";

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    final Path home = Files.createTempDirectory("backstop-database");
    private final DatabaseProduct product;
    private final int port = FreePorts.one();
    private final Thread atExit = new Thread(() -> stop("immediate"));
    private volatile Process process;

    DatabaseServer(DatabaseProduct product) throws IOException {
        this.product = product;
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    abstract List<String> command();

    void end(Process running, boolean orderly) {
        if (orderly) {
            running.destroy();
        } else {
            running.destroyForcibly();
        }
    }

    /** Lists the XA branches that have outlived their work. */
    public abstract List<String> prepared() throws SQLException;

    public abstract void createDatabase(String name) throws SQLException;

    /** Creates or changes the user clerk, who may write the table booking. */
    public abstract void setClerksPassword(String password) throws SQLException;

    public DatabaseProduct product() {
        return product;
    }

    public int port() {
        return port;
    }

    /** Does nothing if it runs. */
    public void start(String... options) {
        if (process == null) {
            process = launch(Stream.concat(command().stream(), Stream.of(options)).toList());
            await().atMost(PATIENCE).ignoreExceptionsInstanceOf(SQLException.class).untilAsserted(() -> {
                if (!process.isAlive()) {
                    throw failed(command());
                }
                connect().close();
            });
        }
    }

    /** @param mode "fast" ends the sessions, as a service manager's stop does; "immediate" is like a crash */
    public void stop(String mode) {
        if (process != null && process.isAlive()) {
            end(process, mode.equals("fast"));
            awaitExit(process);
        }
        process = null;
    }

    public Connection connect() throws SQLException {
        return connect(product.databaseName);
    }

    public Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(product.url(port, database), USER, PASSWORD);
    }

    /** Runs as the administrator, and returns the last column of the result, if there is one. */
    public List<String> sql(String text) throws SQLException {
        return sql(product.databaseName, text);
    }

    public List<String> sql(String database, String text) throws SQLException {
        List<String> column = new ArrayList<>();
        try (Connection connection = connect(database); Statement statement = connection.createStatement()) {
            if (statement.execute(text)) {
                for (ResultSet rows = statement.getResultSet(); rows.next();) {
                    column.add(rows.getString(rows.getMetaData().getColumnCount()));
                }
            }
        }
        return column;
    }

    /** Returns the jar on the test's class path that has the class. */
    public static Path jarOf(String className) {
        try {
            return Path.of(Class.forName(className, false, DatabaseServer.class.getClassLoader()).getProtectionDomain()
                    .getCodeSource().getLocation().toURI());
        } catch (ClassNotFoundException | URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    final void run(List<String> command) {
        if (awaitExit(launch(command)) != 0) {
            throw failed(command);
        }
    }

    private static int awaitExit(Process ending) {
        return ending.onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join().exitValue();
    }

    private Process launch(List<String> command) {
        try {
            return new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve("output.log").toFile())).start();
        } catch (IOException e) {
            throw new UncheckedIOException("install " + command.get(0) + ", as .ci/run does", e);
        }
    }

    private IllegalStateException failed(List<String> command) {
        try {
            return new IllegalStateException(command + " has failed:\n" + Files.readString(home.resolve("output.log")));
        } catch (IOException e) {
            return new IllegalStateException(command + " has failed", e);
        }
    }

    @Override
    public void close() throws IOException {
        stop("immediate");
        Runtime.getRuntime().removeShutdownHook(atExit);
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
