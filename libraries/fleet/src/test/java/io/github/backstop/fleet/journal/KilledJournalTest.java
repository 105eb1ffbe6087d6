// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.testing.database.LoggedLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An H2 file that reuses its space, as each does after 45 seconds. A copy of the open file is what a kill leaves. */
class KilledJournalTest {
    private static final int COMMITS = 10;
    private static final int ROWS_PER_COMMIT = 50;
    private static final int BLOCK_BYTES = 4096;
    private static final int FOOTER_BYTES = 128;

    @RegisterExtension
    final LoggedLines log = new LoggedLines("io.github.backstop.console");
    @TempDir
    private Path directory;
    private H2Store store;

    @BeforeEach
    void freeSomeSpace() throws SQLException {
        store = new H2Store(directory, false);
        try (Connection connection = store.connect()) {
            Sql.execute(connection, "create table job (done integer) as select 0; create table entry (text varchar)");
            for (int i = 0; i < 200; i++) {
                Sql.update(connection, "update job set done = ?", -i);
            }
            Sql.execute(connection, "set retention_time 0");
        }
    }

    @AfterEach
    void release() {
        store.release();
    }

    private void commit(int number) throws SQLException {
        try (Connection connection = store.connect()) {
            connection.setAutoCommit(false);
            Sql.update(connection, "insert into entry select 'x' from system_range(1, ?)", ROWS_PER_COMMIT);
            Sql.update(connection, "update job set done = ?", number);
            connection.commit();
        }
    }

    private static int commitsIn(H2Store from) throws SQLException {
        try (Connection connection = from.connect()) {
            int done = Sql.query(connection, "select done from job", row -> row.getInt(1)).get(0);
            assertThat(Sql.query(connection, "select count(*) from entry", row -> row.getInt(1)))
                    .containsExactly(Math.max(done, 0) * ROWS_PER_COMMIT);
            return done;
        }
    }

    private byte[] content() throws IOException {
        return Files.readAllBytes(directory.resolve("journal.mv.db"));
    }

    private int commitsAfterRestart(byte[] content) throws IOException, SQLException {
        Path copy = Files.createTempDirectory(directory, "killed");
        Files.write(copy.resolve("journal.mv.db"), content);
        H2Store restarted = new H2Store(copy, false);
        try {
            int commits = commitsIn(restarted);
            restarted.release();
            assertThat(commitsIn(restarted)).as("after a further, orderly restart").isEqualTo(commits);
            return commits;
        } finally {
            restarted.release();
        }
    }

    @Test
    void noCommitIsLost() throws Exception {
        List<Integer> found = new ArrayList<>();
        for (int number = 1; number <= COMMITS; number++) {
            commit(number);
            found.add(commitsAfterRestart(content()));
        }

        assertThat(found).isEqualTo(IntStream.rangeClosed(1, COMMITS).boxed().toList());
        assertThat(log.lines()).noneMatch(line -> line.startsWith("BSTP0758W"));
    }

    /** H2 does that when it runs out of memory while it writes. */
    @Test
    void noCommitIsLostIfH2HasClosedTheFileByItself() throws Exception {
        commit(1);
        try (Connection connection = store.connect()) {
            Sql.execute(connection, "shutdown immediately");
        }

        assertThat(commitsIn(store)).isOne();
    }

    /** H2's recovery mode would take the unreadable pages for empty ones, and so lose every table. */
    @Test
    void aCommitThatAPowerFailureHasTornCostsOnlyItself() throws Exception {
        commit(1);
        commit(2);
        byte[] content = content();
        eraseLatestChunk(content, FOOTER_BYTES);

        assertThat(commitsAfterRestart(content)).isOne();
    }

    @Test
    void aKillDuringAWriteCostsOnlyThatCommit() throws Exception {
        commit(1);
        commit(2);
        byte[] content = content();
        eraseLatestChunk(content, 0);

        assertThat(commitsAfterRestart(content)).isOne();
    }

    @Test
    void theFileGoesOnReusingItsSpaceAfterSuchAKill() throws Exception {
        commit(1);
        commit(2);
        byte[] content = content();
        eraseLatestChunk(content, 0);
        store.release();
        Path file = Files.write(Path.of(store.name()), content);

        try (Connection connection = store.connect()) {
            for (int i = 0; i < 100; i++) {
                Sql.update(connection, "update entry set text = ?", i + "x".repeat(2000));
            }
        }

        assertThat(Files.size(file)).as("10 MB were written").isLessThan(3_000_000);
    }

    @Test
    void theLossOfACommitThatTheHeaderNamesIsReported() throws Exception {
        commit(1);
        commit(2);
        commit(3);
        byte[] content = content();
        chunks(content).limit(3).forEach(chunk -> erase(content, chunk, 0));

        assertThat(commitsAfterRestart(content)).isLessThan(1);
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0758W")).hasSize(1);
    }

    @Test
    void theEmptyFileOfAKillBeforeTheFirstWriteOpens() throws Exception {
        store.release();
        Files.write(Path.of(store.name()), new byte[0]);

        try (Connection connection = store.connect()) {
            assertThat(connection.isReadOnly()).isFalse();
        }
    }

    /** A scan ends by writing the header. */
    @Test
    void aFileThatWasClosedIsNotScanned() throws Exception {
        store.release();
        Path file = Files.setLastModifiedTime(Path.of(store.name()), FileTime.fromMillis(0));

        H2Recovery.run(store.name());

        assertThat(Files.getLastModifiedTime(file).toMillis()).isZero();
    }

    @Test
    void aDamagedHeaderIsStillReported() throws Exception {
        commit(1);
        byte[] content = content();
        Arrays.fill(content, 0, 2 * BLOCK_BYTES, (byte) 0);

        assertThatThrownBy(() -> commitsAfterRestart(content)).hasMessageContaining("is damaged. Move it away");
    }

    private static void eraseLatestChunk(byte[] content, int keptAtEnd) {
        erase(content, chunks(content).findFirst().orElseThrow(), keptAtEnd);
    }

    /** Keeps the chunk's first line, and so many bytes at its end. */
    private static void erase(byte[] content, MatchResult chunk, int keptAtEnd) {
        int end = chunk.start() + Integer.parseInt(chunk.group(2), 16) * BLOCK_BYTES;
        Arrays.fill(content, chunk.end(), end - keptAtEnd, (byte) 0);
    }

    /** Returns each chunk's first line, with its id and its number of blocks. The latest comes first. */
    private static Stream<MatchResult> chunks(byte[] content) {
        return Pattern.compile("chunk:(\\w+),len:(\\w+),pages:.*\n")
                .matcher(new String(content, StandardCharsets.ISO_8859_1)).results()
                .sorted(Comparator.comparingInt(line -> -Integer.parseInt(line.group(1), 16)));
    }
}
