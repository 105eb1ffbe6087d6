// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.common.privacy.Quoting;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An H2 file that can be read but not written comes back by itself. */
class UnwritableJournalTest {
    @TempDir
    private Path directory;
    private TestConsole console;

    @BeforeEach
    void writeOneEntry() {
        console = new TestConsole("one", new H2Store(directory, false), directory);
        console.ports.failed(TestConsole.key(1), 1, "before");
        console.deploy().written();
    }

    @AfterEach
    void close() {
        console.close();
    }

    /** Permissions do not hinder root, so a first connection chooses the mode that H2 takes on a read-only disk. */
    @Test
    void aFileThatWasReadOnlyAtTheStartIsWrittenAfterTheRepair() throws SQLException {
        console.close();
        try (Connection first = H2Loader.driver().connect("jdbc:h2:retry:" + directory.resolve("journal")
                + ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH;ACCESS_MODE_DATA=r",
                new Properties())) {
            assertThat(first.isReadOnly()).isTrue();
            console.restart();
            console.ports.failed(TestConsole.key(2), 1, "meanwhile");

            assertThat(console.journal.database().problem().whole()).contains("journal.mv.db is read-only");
        }

        assertThat(console.texts()).containsExactly("meanwhile", "before");
    }

    @Test
    void anErrorOfTheDiskMakesTheNextTransactionOpenTheFileAfresh() throws SQLException {
        console.sql("create global temporary table until_closed (id integer)");

        assertThatThrownBy(() -> console.journal.database().transaction(connection -> {
            throw new SQLException("General error; SQL statement:\ninsert", new IOException("No space left"));
        })).satisfies(down -> assertThat(Quoting.sentenceOf(down).whole()).endsWith("No space left: General error"));

        assertThatThrownBy(() -> console.sql("select * from until_closed"))
                .satisfies(down -> assertThat(Quoting.sentenceOf(down).whole()).contains("not found"));
        assertThat(console.texts()).containsExactly("before");
    }
}
