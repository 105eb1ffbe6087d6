// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.port.journal.PrivateDirectory;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;

/** An embedded H2 file. It opens no socket, and a file lock that ends with the process keeps other servers out. */
final class H2Store implements Store {

    private static final int ALREADY_OPEN = 90_020;
    private static final int CORRUPTED = 90_030;
    private static final int MAX_SERVERS = 16;

    /** Below this percentage of live data, a compaction copies up to so many bytes of it. */
    private static final int LEAST_FILL_RATE = 40;
    private static final int MOST_COPIED = 16 << 20;
    private static final int RESERVED_IDS = 10_000;

    /**
     * H2's own shutdown hook would close the file before the last entries are written. With a write delay, H2 can
     * write a chunk that does not list the one before it, and after a crash such a file does not open.
     */
    private static final String OPTIONS = ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH"
            + ";DB_CLOSE_ON_EXIT=FALSE;TRACE_LEVEL_FILE=0;LOCK_TIMEOUT=30000;WRITE_DELAY=0";

    private final Path directory;
    private volatile Path file;

    // guarded by this
    private boolean mayChooseFile;
    private Connection keeper; // H2 closes the file with its last connection

    /** In a shared directory, each server takes the first file that no other one has open. */
    H2Store(Path directory, boolean shared) {
        this.directory = directory;
        mayChooseFile = shared;
        file = directory.resolve("journal");
    }

    @Override
    public String name() {
        return file + ".mv.db";
    }

    @Override
    public synchronized Connection connect() throws SQLException {
        if (keeper != null && !keeper.isValid(0)) {
            release(); // H2 has closed the file after an error, and would reopen it without our recovery
        }
        if (keeper == null) {
            keeper = openFile();
            mayChooseFile = false;
        }
        return newConnection();
    }

    private Connection openFile() throws SQLException {
        if (directory.toString().contains(";")) {
            throw new StoreException("H2 cannot use " + directory + ", because the path contains a semicolon");
        }
        try {
            PrivateDirectory.create(directory);
        } catch (IOException e) {
            throw new StoreException("cannot create " + directory + " (", e,
                    "). Let the server write there, or name another directory in backstop.journal.directory");
        }
        for (int server = 1;; server++) {
            try {
                recover();
                return newConnection();
            } catch (SQLException e) {
                if (isDamage(e)) {
                    throw new StoreException(name() + " is damaged. Move it away, and a new journal is begun", e);
                } else if (e.getErrorCode() != ALREADY_OPEN) {
                    throw e;
                } else if (!mayChooseFile || server == MAX_SERVERS) {
                    throw new StoreException(name() + " is in use by another process. Give each server its own "
                            + "backstop.journal.directory, or share a PostgreSQL database", e);
                }
                file = directory.resolve("journal-" + (server + 1));
            }
        }
    }

    /** H2's recovery from a crash can leave a file that reuses no space until it has been closed cleanly. */
    private void recover() throws SQLException {
        if (!Files.exists(Path.of(name()))) {
            return;
        }
        H2Recovery.run(name());
        try (Connection connection = newConnection()) {
            // H2 would keep the file read-only for as long as it is open.
            if (connection.isReadOnly()) {
                throw new StoreException(name() + " is read-only. Let the server's user write to it");
            }
        }
    }

    private static boolean isDamage(SQLException failure) {
        return failure.getErrorCode() == CORRUPTED || JournalUnavailableException.causes(failure)
                .anyMatch(EOFException.class::isInstance);
    }

    /** After an error of the disk, the file is as after a crash, and the next connection must open it afresh. */
    @Override
    public void failed(SQLException failure) {
        if (JournalUnavailableException.causes(failure).anyMatch(IOException.class::isInstance)) {
            release();
        }
    }

    private Connection newConnection() throws SQLException {
        // Without "retry:", interrupting one thread would close the file for all of them.
        return H2Loader.driver().connect("jdbc:h2:retry:" + file + OPTIONS, new Properties());
    }

    /** H2 writes every changed page whenever it reserves ids, by default for 32 rows. A full disk must still open. */
    @Override
    public void tune(Connection connection) throws SQLException {
        if (!Sql.query(connection, "select 1 from information_schema.columns where table_name = 'backstop_entry' "
                + "and identity_cache < ?", row -> true, RESERVED_IDS).isEmpty()) {
            Sql.execute(connection, "alter table backstop_entry alter column id set cache " + RESERVED_IDS);
        }
    }

    /** Without a write delay H2 has no thread for this, and SQL compacts a file only while closing it. */
    @Override
    public void compact() throws SQLException {
        try (Connection connection = connect()) {
            Object store = H2Loader.call(connection, "getSession", "getDatabase", "getStore", "getMvStore");
            store.getClass().getMethod("compact", int.class, int.class).invoke(store, LEAST_FILL_RATE, MOST_COPIED);
            Sql.execute(connection, "checkpoint");
        } catch (ReflectiveOperationException e) {
            throw new StoreException(name() + " could not be compacted: ", e.getCause() == null ? e : e.getCause(), "");
        }
    }

    @Override
    public synchronized void release() {
        if (keeper == null) {
            return;
        }
        try (Connection last = keeper) {
            keeper = null;
            Sql.execute(last, "shutdown");
        } catch (SQLException closedByAnError) {
            // H2 recovers the file when it is next opened.
        }
    }
}
