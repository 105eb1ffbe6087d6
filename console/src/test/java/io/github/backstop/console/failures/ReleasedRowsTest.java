// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rows that 0.14.0 has stored. Their times are the present, so that no purge takes them. Never change the files. */
class ReleasedRowsTest extends Incident {
    private static final Path FILES = Path.of("src/test/resources/io/github/backstop/console/released/0.14.0");

    /** A move by port, and its dry run, have each taken one message and left another. */
    @Test
    void jobsKeepWhatTheyLeftOutAndADryRunItsCode() throws IOException {
        insert("jobs.sql");

        assertThat(jobs.recent().jobs())
                .allMatch(job -> job.note().startsWith("Left alone: 1 message of unknown origin on BOQ"))
                .extracting(JobStatus::dryRun, JobStatus::done, JobStatus::complete, JobStatus::confirm)
                .containsExactlyInAnyOrder(tuple(true, 1, false, "1-1d3e885e"), tuple(false, 1, false, ""));
    }

    /** LP.ORDERS has moved a message, and another has stopped LP.REFUNDS. */
    @Test
    void aMoveAndAnEventKeepTheExceptionsTextApartFromTheirSentence() throws IOException {
        insert("entries.sql");

        List<JournalEntry> entries = journal.history(HistoryQuery.latest(10));

        assertThat(entries).extracting(JournalEntry::kind, entry -> entry.detail().replaceFirst(" at .*", ""))
                .containsExactly(tuple(JournalEntry.Kind.EVENT, "java.lang.ArithmeticException: no price"),
                        tuple(JournalEntry.Kind.MOVE, "java.lang.IllegalStateException: sold out"));
        assertThat(entries.get(0).text()).startsWith("stopped after 1 failed delivery").doesNotContain("no price");
        assertThat(entries.get(1).text()).endsWith("was moved to backout queue BOQ, as it failed");
    }

    private void insert(String file) throws IOException {
        String rows = Files.readString(FILES.resolve(file));
        await().until(journal::flush);
        journal.database().transaction(connection -> Sql.update(connection, rows));
    }
}
