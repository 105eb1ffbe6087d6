// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Needs PostgreSQL's programs. ClusterIT shares a history between two real servers. */
@Tag("external")
class PostgresJournalTest extends JournalContract {

    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();

    @Override
    Store store() {
        return new PostgresStore("jdbc/journal", name -> POSTGRES.dataSource());
    }

    @Override
    void restoreVersion1() throws IOException, SQLException {
        try (InputStream in = getClass().getResourceAsStream("version-1.postgres.sql")) {
            console.sql(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void serversThatStartAtOnceMigrateOnceAndShareTheHistory() throws Exception {
        try (TestConsole second = new TestConsole("two", store(), directory.resolve("two"));
                Connection gate = store().connect(); Connection watch = store().connect()) {
            console.store.connections.set(0);
            gate.setAutoCommit(false);
            store().lock(gate);
            List<CompletableFuture<TestConsole>> starts = Stream.of(console, second)
                    .map(one -> CompletableFuture.supplyAsync(one::deploy, task -> new Thread(task).start())).toList();
            await().until(() ->
                    Sql.query(watch, "select pid from pg_locks where not granted", row -> row.getInt(1)).size() == 2);
            gate.commit();
            assertThat(starts).allSatisfy(start -> assertThat(start.get().store.connections)
                    .as("one try, and the reading of earlier failures").hasValue(2));

            second.advance(Duration.ofSeconds(1));
            second.ports.failed(TestConsole.key(1), 2, "happened last");
            second.written();
            console.ports.failed(TestConsole.key(1), 1, "written last");

            assertThat(console.written().failures(TestConsole.key(1)))
                    .isEqualTo(second.journal.failures(TestConsole.key(1)))
                    .extracting(JournalEntry::server).containsExactly("two", "one");
        }
    }

    @Test
    void catchesUpAfterTheDatabaseCrashed() throws Exception {
        console.ports.failed(TestConsole.key(1), 1, "before");
        console.deploy();
        POSTGRES.stop();
        try {
            console.ports.failed(TestConsole.key(2), 1, "meanwhile");
            assertThat(console.journal.flush()).isFalse();
        } finally {
            POSTGRES.start();
        }

        assertThat(console.texts()).containsExactly("meanwhile", "before");
    }
}
