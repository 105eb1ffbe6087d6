// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.testing.database.GeneratedWork;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a bean does and catches, a branch that agrees to commit keeps its rows. */
@Tag("adapter")
class GeneratedWorkTest extends DatabaseFixture {
    @TempDir
    Path state;

    @BeforeAll
    static void createTables() throws SQLException {
        GeneratedWork.createTables(database);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?preferQueryMode=simple"})
    void withTheGuidesDriver(String parameters) throws Exception {
        source.setUrl(url() + parameters);
        source.setStateDirectory(state.toString());

        assertThat(GeneratedWork.violations(database, source)).isEmpty();
    }

    /** The first never votes read-only. The second does, and is the last that turns auto-commit off in a branch. */
    @ParameterizedTest
    @ValueSource(strings = {"42.7.4", "42.7.12"})
    void withAnOlderDriver(String version) throws Exception {
        try (OlderDriver older = new OlderDriver(version)) {
            assertThat(GeneratedWork.violations(database, older.dataSource(url(), state))).isEmpty();
        }
    }

    private static String url() {
        return database.product().url(database.port(), database.product().databaseName);
    }
}
