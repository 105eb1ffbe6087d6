// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static io.github.backstop.fleet.queues.Action.MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.LoginTable;
import io.github.backstop.testing.database.DatabaseServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Backs up and restores PostgreSQL with the manual's commands, while the console runs. */
class RestoredJournalTest extends FleetIncident {

    @Test
    void jobsThatWereCancelledAfterTheBackupAreInterruptedAndAnEarlierDeleteCanBeUndone() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 7, i -> Sender.text("order " + i));
        List<FailedMessage> rows = list(MessageQuery.ALL);
        JobStatus delete = run(request(DELETE, ids(rows.subList(0, 1)), ""));
        List<JobStatus> slow = List.of(
                jobs.start(new JobRequest(DELETE, ids(rows.subList(1, 4)), "", 0, 0.001, false, true, "", true),
                        OPERATOR),
                jobs.start(new JobRequest(MOVE, ids(rows.subList(4, 7)), "OTHER", 0, 0.001, false, false), OPERATOR));
        awaitDepth("BOQ", 4);
        journal.logins().add(new LoginTable.Row("ended", "", 1, Instant.now().plusSeconds(3600)), Instant.now());
        runFromManual("pg_dump");
        slow.forEach(job -> end(jobs.cancel(job.id(), OPERATOR)));
        // A restore takes longer than the second between two looks at the running jobs.
        await().during(Duration.ofSeconds(3)).until(() -> depth("BOQ") == 4);

        runFromManual("pg_restore");

        slow.forEach(job -> await().atMost(Duration.ofMinutes(1))
                .until(() -> jobs.status(job.id()).state() == JobState.INTERRUPTED));
        assertThat(depth("BOQ")).isEqualTo(4);
        assertThat(journal.logins().find("ended")).isEmpty();
        assertThat(end(jobs.undo(delete.id(), OPERATOR)).complete()).isTrue();
        await().until(() -> auditedIds("brought back from ORDERS.TRASH to BOQ").size() == 1);
    }

    private void runFromManual(String program) throws Exception {
        String line = Files.readAllLines(Path.of("../docs/reference/journal.md")).stream()
                .filter(text -> text.startsWith(program + " --")).findFirst().orElseThrow();
        Path output = directory.resolve(program + ".log");
        ProcessBuilder command = new ProcessBuilder(line.replace("--dbname=backstop", "--dbname=postgres").split(" "))
                .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
        command.environment().putAll(Map.of("PGHOST", "127.0.0.1", "PGUSER", DatabaseServer.USER, "PGPORT",
                String.valueOf(((PGSimpleDataSource) POSTGRES.dataSource()).getPortNumbers()[0])));
        Process process = command.start();
        assertThat(process.waitFor(1, TimeUnit.MINUTES) && process.exitValue() == 0).as(Files.readString(output))
                .isTrue();
    }
}
