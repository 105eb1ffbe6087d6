// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.deadletters.RedriveWish;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs whose lists have several pages, and are kept in a file. */
@Tag("console")
class LongJobsTest extends Incident {
    private static final String PORT = "LP.ORDERS";
    private static final int COUNT = 1100;
    private static final List<String> ORDERS = IntStream.range(0, COUNT).mapToObj(i -> "order " + i).toList();

    @BeforeEach
    void port() throws Exception {
        stoppedPort("ORDERS");
    }

    @Test
    void aRedriveADeleteAndItsUndoKeepTheOrder() throws Exception {
        sender.put("DLQ", 300, i -> Sender.dead(2085, "OTHER", "", 0, Sender.text("stays")));
        sender.put("DLQ", COUNT, i -> Sender.dead(2053, "BOQ", "", 0, Sender.text(ORDERS.get(i))));

        assertThat(end(jobs.redrive(PORT, new RedriveWish("REASON(2053)", "", 0, 0, false), OPERATOR)).done())
                .isEqualTo(COUNT);
        assertThat(new DeadLetters(MBEANS).progress(PORT).getSeen()).isEqualTo(300 + COUNT);
        JobStatus delete = jobs.deleteFromQueue(new QueueRange(PORT, "BOQ", "", COUNT), false, OPERATOR);
        assertThat(end(jobs.undo(delete.id(), OPERATOR)).complete()).isTrue();

        assertThat(bodies("BOQ")).isEqualTo(ORDERS);
        assertThat(depth("DLQ")).isEqualTo(300);
    }

    @Test
    void workOnATrashQueueIsRefusedOnlyIfItReachesAMessageOfNoJob() throws Exception {
        sender.put("BOQ", 450, i -> Sender.text(ORDERS.get(i)));
        jobs.deleteFromQueue(new QueueRange(PORT, "BOQ", "", 450), false, OPERATOR);
        journal.database().transaction(sql -> Sql.update(sql, "delete from backstop_job_item where item >= 420"));

        jobs.requireOwnTrash(new QueueRange(PORT, "ORDERS.TRASH", "", 420));
        assertThatThrownBy(() -> jobs.requireOwnTrash(new QueueRange(PORT, "ORDERS.TRASH", "", 0)))
                .isInstanceOf(PortRefusedException.class).hasMessageContaining("30 messages");
    }

    @Test
    void aRedriveWithoutTheJournalReadsItsListAfterItsRequestHasEnded() throws Exception {
        restartConsole(Files.createFile(directory.resolve("a file")), directory);
        sender.put("DLQ", COUNT, i -> Sender.dead(2053, "OTHER", "", 0, Sender.text(ORDERS.get(i))));

        assertThat(end(jobs.redrive(PORT, new RedriveWish("", "", 0, 0, false), OPERATOR)).complete()).isTrue();

        assertThat(bodies("OTHER")).isEqualTo(ORDERS);
    }

    @Test
    void aRedriveRefusesABadFilterEvenOnAnEmptyQueue() {
        assertThatThrownBy(() -> jobs.redrive(PORT, new RedriveWish("REASON(", "", 0, 0, false), OPERATOR))
                .isInstanceOf(PortRefusedException.class).hasMessageStartingWith("filter: ");
    }
}
