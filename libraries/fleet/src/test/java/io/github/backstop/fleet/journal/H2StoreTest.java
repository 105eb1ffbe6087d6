// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.testing.database.LoggedLines;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class H2StoreTest {
    @RegisterExtension
    final LoggedLines log = new LoggedLines("io.github.backstop.console");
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
        assertThat(log.lines()).noneMatch(line -> line.startsWith("BSTP0758W"));
    }

    @Test
    void aFileThatOpensWithoutItsLatestRowsIsReportedOnce() throws Exception {
        try (Connection connection = store.connect()) {
            Sql.execute(connection, "set retention_time 3600000"); // the file keeps its versions in order
            for (int i = 0; i < 40; i++) {
                Sql.update(connection, "insert into item values (?, ?)", i, "x".repeat(20_000));
            }
        }
        Path file = directory.resolve("journal.mv.db");
        byte[] early = Files.readAllBytes(file);
        store.release();
        // The header is that of the clean close, and the last quarter of the data is gone.
        System.arraycopy(Files.readAllBytes(file), 0, early, 0, 8192);
        Files.write(file, Arrays.copyOf(early, early.length * 3 / 4));

        for (int start = 1; start <= 2; start++) {
            assertThat(number(store, "select count(*) from item")).isBetween(1, 39);
            store.release();
        }
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0758W")).singleElement().asString()
                .contains(file.toString());
    }

    /** Release 0.4.0 was killed while it wrote this file. */
    @Test
    void aFileThatAKillHasLeftKeepsItsEntriesAndReusesItsSpace() throws Exception {
        store.release();
        Path file = directory.resolve("journal.mv.db");
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream("killed-d5d2f5ad.mv.db.gz"))) {
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
        }
        long before = Files.size(file);

        try (Connection connection = store.connect()) {
            Sql.execute(connection, "set retention_time 0; create table item (text varchar) as select ''");
            for (int i = 0; i < 300; i++) {
                Sql.update(connection, "update item set text = ?", i + "x".repeat(100_000));
            }
        }

        assertThat(number(store, "select count(*) from backstop_entry")).isEqualTo(109);
        assertThat(Files.size(file)).isLessThan(2 * before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDamagedFileIsNamedWithTheRemedyThatWorks(boolean cut) throws Exception {
        store.release();
        Path file = directory.resolve("journal.mv.db");
        Files.write(file, cut ? Arrays.copyOf(Files.readAllBytes(file), 100) : new byte[20_000]);

        assertThatThrownBy(store::connect).hasMessageStartingWith(file + " is damaged. Move it away");

        Files.move(file, directory.resolve("damaged"));
        assertThat(number(store, "select 1")).isOne();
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
