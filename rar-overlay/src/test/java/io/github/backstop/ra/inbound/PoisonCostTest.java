// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a backlog costs a default port with ten sessions on a queue with BOTHRESH(3), in round trips at a proxy. */
@Tag("adapter")
class PoisonCostTest {
    private static final int MESSAGES = 4000;

    private final Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOTHRESH(3) BOQNAME(BOQ)\n"
            + "DEFINE CHANNEL(SINGLE) CHLTYPE(SVRCONN) SHARECNV(1)");
    private final Wire wire = new Wire(site.queueManager().port());
    private volatile CompletableFuture<Void> filled = new CompletableFuture<>();

    @AfterEach
    void close() {
        site.close();
        wire.close();
    }

    /** A transaction costs four. At 0.85 of the rate without poison, a message could cost 4.7. */
    @ParameterizedTest
    @CsvSource({"0, 4.15", "1, 4.4"})
    void roundTripsPerMessage(int percentPoison, double limit) throws Exception {
        site.adapter().setQueueWatchInterval("0");
        ListenerPortMXBean port = site.start("port", TestBean.transacted("bean", (message, transaction) -> {
            filled.orTimeout(1, TimeUnit.MINUTES).join();
            if (message.getBody(String.class).equals("bad")) {
                transaction.setRollbackOnly();
            }
        }), spec -> {
            spec.setPort(String.valueOf(wire.port()));
            spec.setChannel("SINGLE");
            spec.setMaximumSessions("10");
            spec.setMaximumRetries("-1");
        });
        drain(port, 1000, percentPoison); // opens the sessions and their consumers
        long trips = wire.roundTrips();
        int connects = site.calls(Verb.MQCONN).size();

        drain(port, MESSAGES, percentPoison);

        assertThat((double) (wire.roundTrips() - trips) / MESSAGES).isLessThanOrEqualTo(limit);
        assertThat(site.calls(Verb.MQCONN).size() - connects).as("connections, with the sender's").isLessThan(10);
    }

    private void drain(ListenerPortMXBean port, int messages, int percentPoison) throws Exception {
        int poison = messages * percentPoison / 100;
        long committed = port.getCommitted() + messages - poison;
        int moved = site.depth("BOQ") + poison;
        filled = new CompletableFuture<>();
        site.send(IntStream.range(0, messages).mapToObj(number -> number % 100 < percentPoison ? "bad" : "good")
                .toArray(String[]::new));
        filled.complete(null);
        await().until(() -> port.getCommitted() == committed && site.queue("BOQ").isSettledAt(moved));
    }
}
