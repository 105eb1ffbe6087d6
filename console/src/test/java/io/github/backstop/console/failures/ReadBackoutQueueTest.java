// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.qmgr.record.Verb;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A port that no server runs now may read the backout queue. Only the journal knows of it. */
@Tag("console")
class ReadBackoutQueueTest extends Incident {
    private static final int COUNT = 20;

    private final AtomicInteger calls = new AtomicInteger();
    private TestServer console;

    @BeforeEach
    void start() throws Exception {
        queueManager.mqsc("DEFINE QALIAS(BOQ.ALIAS) TARGET(BOQ)");
        stoppedPort("ORDERS");
        sender.put("BOQ", COUNT, i -> Sender.text("order " + i));
        console = new TestServer(WatchedCalls.of(any -> { },
                operation -> calls.addAndGet(operation.equals("transferAll") ? 1 : 0)), journal, directory);
    }

    @AfterEach
    void stop() {
        console.failures.close();
    }

    private long unitsOfWorkOfAMove() {
        queueManager.recorder().start();
        assertThat(console.failures.jobs().moveFromQueue(new QueueRange("LP.ORDERS", "BOQ", "", 0), "OTHER", OPERATOR)
                .done()).isEqualTo(COUNT);
        boolean hasPut = false;
        long units = 0;
        for (var call : queueManager.recorder().calls()) {
            units += hasPut && call.verb() == Verb.MQCMIT ? 1 : 0;
            hasPut = call.verb() == Verb.MQPUT || (hasPut && call.verb() != Verb.MQCMIT);
        }
        return units;
    }

    @ParameterizedTest
    @CsvSource({"BOQ, 20", "BOQ.ALIAS, 20", "REFUNDS, 2"})
    void itsQueueIsKnownUnderAnyNameThoughThisUserMayNotAsk(String input, int units) throws Exception {
        stoppedPort(input);
        await().until(() -> {
            console.overview(); // polls the queues
            console.fleet.known().refresh();
            return console.fleet.view().ports().stream().flatMap(port -> port.known().stream())
                    .filter(port -> !port.queues().input().isEmpty()).count() == 2;
        });
        undeploy(input);
        queueManager.mqsc("DELETE QALIAS(BOQ.ALIAS)"); // tells the job as little as a missing authority does

        assertThat(unitsOfWorkOfAMove()).isEqualTo(units);
        assertThat(calls).as("calls, which may be relayed").hasValue(1);
    }

    @Test
    void anAliasThatItsPortHasNeverResolvedIsAsked() {
        journal.database().transaction(connection -> Sql.update(connection,
                "insert into backstop_known_port (port, server, application, destination, queue_manager_id, "
                + "input_queue, backout_queue, refusal, ran_at) values ('LP.REPAIR', 'two', '', 'BOQ.ALIAS', '', '', "
                + "'', '', current_timestamp)"));
        console.fleet.known().refresh();

        assertThat(unitsOfWorkOfAMove()).isEqualTo(COUNT);
    }

    @Test
    void untilThePortsHaveBeenReadFromTheJournalAnyQueueMayHaveOne() {
        assertThat(unitsOfWorkOfAMove()).isEqualTo(COUNT);
    }
}
