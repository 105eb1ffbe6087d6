// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class H2StoreTest {
    @TempDir
    private Path directory;
    private H2Store store;

    @BeforeEach
    void create() throws SQLException {
        store = new H2Store(directory, false);
        try (Connection connection = store.connect()) {
            Sql.execute(connection, "create table item (id bigint primary key, text varchar)");
        }
    }

    @AfterEach
    void release() {
        store.release();
    }

    private static int number(H2Store from, String query) throws SQLException {
        try (Connection connection = from.connect()) {
            return Sql.query(connection, query, row -> row.getInt(1)).get(0);
        }
    }

    /** A copy of the open file is what a killed server leaves. */
    @Test
    void afterEachCommitTheFileOpensWithEveryRow() throws Exception {
        for (int rows = 1; rows <= 10; rows++) {
            try (Connection connection = store.connect()) {
                Sql.update(connection, "insert into item values (?, '')", rows);
            }
            Path crashed = Files.createDirectory(directory.resolve("crash" + rows));
            Files.copy(directory.resolve("journal.mv.db"), crashed.resolve("journal.mv.db"));

            H2Store restarted = new H2Store(crashed, false);
            try {
                assertThat(number(restarted, "select count(*) from item")).isEqualTo(rows);
            } finally {
                restarted.release();
            }
        }
    }

    @Test
    void aCompactionFreesTheChunksThatHoldLittleLiveData() throws Exception {
        String chunks = "select setting_value from information_schema.settings where setting_name = 'info.CHUNK_COUNT'";
        Random random = new Random(1);
        try (Connection connection = store.connect()) {
            Sql.execute(connection, "set retention_time 0"); // or the test would wait 45 seconds
            for (int i = 0; i < 2000; i++) {
                Sql.update(connection, "insert into item values (?, ?)", random.nextLong(), "x".repeat(200));
            }
            int before = number(store, chunks);

            store.compact();
            for (int i = 0; i < 10; i++) { // H2 keeps the last few versions
                Sql.update(connection, "insert into item values (?, '')", i);
            }

            assertThat(number(store, chunks)).isLessThan(before / 3);
        }
        assertThat(number(store, "select count(*) from item")).isEqualTo(2010);
    }
}
