// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens H2 files of earlier releases. Each begins with twenty failures, committed one by one. Never change them. */
class ReleasedJournalFileTest {
    private static final Path FILES = Path.of("src/test/resources/released");
    private static final int FAILURES = 20;

    @TempDir
    private Path directory;

    private TestConsole deployOn(String file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(FILES.resolve(file)))) {
            Files.copy(in, directory.resolve("journal.mv.db"));
        }
        return new TestConsole("later", new H2Store(directory, false), directory).deploy();
    }

    /** An event and an action follow the failures. */
    @ParameterizedTest
    @ValueSource(strings = {"d5d2f5ad/stopped.mv.db.gz", "d5d2f5ad/killed.mv.db.gz"})
    void everyEntryIsKeptAndMoreCanBeAdded(String file) throws IOException {
        try (TestConsole console = deployOn(file)) {
            console.ports.event("LP.ORDERS", "BSTP0001I", "started");
            console.written();
            console.restart();

            assertThat(console.texts()).hasSize(FAILURES + 3).startsWith("started");
            assertThat(console.journal.history(HistoryQuery.latest(3))).endsWith(
                    new JournalEntry(FAILURES + 2, JournalEntry.Kind.ACTION, TestConsole.START, "one", "LP.ORDERS",
                            "BSTP0753I", "deleted", "olga", "job-1", "ID:1", Optional.empty()),
                    new JournalEntry(FAILURES + 1, JournalEntry.Kind.EVENT, TestConsole.START, "one", "LP.ORDERS",
                            "BSTP0012W", "stopped", "", "", "", Optional.empty()));
            assertHasTheFailures(console);
        }
    }

    /** Release 0.15.0 reserves 10,000 ids at a time, and was killed with most of them unused. */
    @Test
    void theIdsGoOnBehindThoseThatWereReserved() throws IOException {
        try (TestConsole console = deployOn("0.15.0/killed.mv.db.gz")) {
            console.ports.event("LP.ORDERS", "BSTP0001I", "started");

            assertThat(console.texts()).hasSize(FAILURES + 1).startsWith("started");
            assertThat(console.journal.history(HistoryQuery.latest(1)).get(0).id()).isGreaterThan(10_000);
            assertHasTheFailures(console);
        }
    }

    /**
     * Release 0.12.0 had begun to reuse this file's space, and was killed after it had committed 32 actions. An open
     * transaction had deleted five failures and changed five. That release itself finds only 31 of the actions.
     */
    @Test
    void aKillDuringATransactionLeavesEveryCommitAndNothingElse() throws Exception {
        try (TestConsole console = deployOn("246ec61c/killed-in-transaction.mv.db.gz")) {
            assertThat(console.written().history(HistoryQuery.latest(100).kinds(JournalEntry.Kind.ACTION)))
                    .extracting(JournalEntry::messageId)
                    .isEqualTo(IntStream.range(0, 32).mapToObj(newer -> "ID:" + (32 - newer)).toList());
            assertHasTheFailures(console);

            console.sql("delete from backstop_entry where kind = 'FAILURE'"); // no row is still locked
            console.ports.event("LP.ORDERS", "BSTP0001I", "started");
            console.written();
            console.restart();
            assertThat(console.texts()).hasSize(33).startsWith("started");
        }
    }

    private static void assertHasTheFailures(TestConsole console) {
        IntStream.rangeClosed(1, FAILURES).forEach(number -> assertThat(
                console.journal.causes(List.of(TestConsole.key(number)))).containsValue(failure(number)));
    }

    private static JournalEntry failure(int number) {
        String text = "java.lang.IllegalStateException: no Größe " + number;
        String frame = "shop.Stock.take(Stock.java:7)";
        return new JournalEntry(number, JournalEntry.Kind.FAILURE, TestConsole.START, "one", "LP.ORDERS", "BSTP0011I",
                text, "", "", "ID:" + number, Optional.of(new Failure("ORDERS", "shop.OrderBean", 2,
                        "java.lang.IllegalStateException", frame,
                        text + "\n\tat " + frame + "\n\tat shop.OrderBean.onMessage(OrderBean.java:3)", "", "")));
    }
}
