// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Messages of several megabytes, in a server whose heap is small. */
@Tag("adapter")
class LargeMessageTest {
    @TempDir
    Path home;
    private SmallHeap server;

    private final Site site = new Site("""
            ALTER QMGR MAXMSGL(104857600)
            ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) MAXMSGL(104857600)
            DEFINE QLOCAL(BOQ) MAXMSGL(104857600)
            DEFINE QLOCAL(Q1) MAXMSGL(104857600) BOTHRESH(2) BOQNAME(BOQ)""");

    /** A JVM for each test, because IBM's client keeps memory after a shortage. */
    @BeforeEach
    void startServer() throws IOException {
        server = new SmallHeap(home);
    }

    @AfterEach
    void stopServer() {
        server.close();
        site.close();
    }

    /** The sizes make one large allocation fail. If the last bytes of the heap go, any thread may die. */
    @ParameterizedTest
    @CsvSource({"NON_ASF, 16, 44", "MARKING, 20, 17", "ASF, 20, 17"})
    void aMessageWaitsForRoomOnTheHeapAndIsNotPoison(Consumers consumer, int megabytes, int free) throws Exception {
        server.ask("start " + site.queueManager().port() + " " + consumer + " 0");
        server.ask("leave " + free);

        site.send("x".repeat(megabytes * SmallHeap.MEGABYTE));

        await().untilAsserted(() -> assertThat(server.log()).anyMatch(line -> line.contains("BSTP1910W"))
                .anyMatch(line -> line.contains("OutOfMemoryError")));
        assertThat(site.backoutCounts("Q1")).singleElement().isIn(0, 1);
        server.ask("free");
        await().untilAsserted(() -> assertThat(site.depth("Q1")).as("%s", server.log()).isZero());
        assertThat(server.ask("processed")).isEqualTo("1");
        assertThat(site.depth("BOQ")).isZero();
        assertThat(server.log()).noneMatch(line -> line.contains("BSTP0371W") || line.contains("CONSUMER_FAILED"));
    }

    @Test
    void twelveTimesItsSizeAreEnoughToMoveAMessageAtItsFirstFailure() throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(0)");
        server.ask("reject");
        server.ask("start " + site.queueManager().port() + " ASF 0");
        server.ask("leave 120");

        site.send("x".repeat(10 * SmallHeap.MEGABYTE), "behind it");

        await().failFast(() -> assertThat(server.log()).noneMatch(line -> line.contains("BSTP1910W")))
                .untilAsserted(() -> assertThat(site.depth("Q1")).as("%s", server.log()).isZero());
        await().pollInSameThread().until(() -> server.ask("processed").equals("1") && site.depth("BOQ") == 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void idleSessionsGiveTheirBuffersBack(Consumers consumer) throws Exception {
        server.ask("start " + site.queueManager().port() + " " + consumer + " 300");
        int before = Integer.parseInt(server.ask("used"));

        site.send(Collections.nCopies(5, "x".repeat(4 * SmallHeap.MEGABYTE)).toArray(String[]::new));

        site.awaitEmpty("Q1");
        await().pollInSameThread().pollInterval(Duration.ofMillis(300)).untilAsserted(() ->
                assertThat(Integer.parseInt(server.ask("used"))).isLessThan(before + 10));
        site.send("after");
        await().pollInSameThread().until(() -> server.ask("processed").equals("6"));
    }
}
