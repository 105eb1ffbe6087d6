// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server "two" runs a job on a port that only "one" has, so each call goes through the database. */
class RelayedJobTest extends FleetIncident {
    private static final int COUNT = 300;
    private static final List<String> ORDERS = IntStream.range(0, COUNT).mapToObj(i -> "order " + i).toList();

    private final AtomicInteger batches = new AtomicInteger();
    private volatile Runnable afterSecondBatch = () -> { };
    private Fleet one;
    private TestServer two;

    @BeforeEach
    void startBoth() throws Exception {
        stoppedPort("ORDERS");
        putFailed("ORDERS", "BOQ", COUNT, ORDERS::get);
        one = new Fleet(WatchedCalls.of(any -> { }, operation -> {
            if (operation.equals("transferAll") && batches.incrementAndGet() == 2) {
                afterSecondBatch.run();
            }
        }), journal.database());
        two = TestServer.start("two", POSTGRES, directory);
        await().until(() -> two.fleet.portsElsewhere().contains("LP.ORDERS"));
        await().until(() -> two.send("GET /failed-messages?port=LP.ORDERS").contains("\"total\":" + COUNT));
    }

    @AfterEach
    void stopBoth() {
        POSTGRES.cut("two", false);
        two.close();
        one.close();
    }

    private JobStatus startMove() {
        assertThat(two.send("POST /jobs/move?port=LP.ORDERS&target=OTHER")).startsWith("200");
        return jobs.recent().jobs().get(0);
    }

    @Test
    void itCostsAFewCallsForEachBatch() {
        POSTGRES.sql("create table relayed (id varchar); "
                + "create rule noted as on insert to backstop_call do also insert into relayed values (new.id)");

        assertThat(end(startMove()).done()).isEqualTo(COUNT);

        List<String> calls = journal.database()
                .transaction(connection -> Sql.query(connection, "select id from relayed", row -> row.getString(1)));
        assertThat(calls).hasSizeLessThan(COUNT / 3);
        assertThat(batches).hasValue(COUNT / 50);
    }

    @Test
    void itOutlastsAnOutageInWhichTheAnswerForABatchIsLost() throws Exception {
        CompletableFuture<String> waits = new CompletableFuture<>();
        Logger log = Logger.getLogger("io.github.backstop.console");
        log.setFilter(entry -> {
            if (entry.getMessage().startsWith("BSTP2601W")) {
                waits.complete(entry.getMessage());
            }
            return true;
        });
        afterSecondBatch = () -> {
            // Nobody is to take the job over.
            POSTGRES.cut("two", true);
            POSTGRES.sql("update backstop_job set renewed_at = now() + interval '1 hour'");
        };
        try {
            JobStatus job = startMove();
            assertThat(waits).succeedsWithin(Duration.ofMinutes(2));
            assertThat(depth("OTHER")).isEqualTo(100);
            POSTGRES.cut("two", false);

            assertThat(end(job)).extracting(JobStatus::done, JobStatus::complete, JobStatus::server)
                    .containsExactly(COUNT, true, "two");
            assertThat(bodies("OTHER")).isEqualTo(ORDERS);
        } finally {
            log.setFilter(null);
        }
    }
}
