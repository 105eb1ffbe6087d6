// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenHistoryEntry;
import io.github.backstop.ra.ListenerPortSettings;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.Waits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The server has one thread for all ports, and whatever a port waits for, it must leave that to the others. */
@Tag("client")
@Tag("slow")
class SharedThreadsTest {
    private static final int SESSIONS = 6;

    private final AdapterLog log = new AdapterLog();
    private final Site site = new Site("DEFINE QLOCAL(Q1)\nDEFINE QLOCAL(HEALTHY)");
    private final Semaphore threads = site.server().limitThreads(1);
    private final TestBean good = TestBean.transacted("good", (message, transaction) -> { });
    private final TestBean failing = TestBean.transacted("failing",
            (message, transaction) -> transaction.setRollbackOnly());

    @AfterEach
    void close() {
        threads.release(100);
        site.close();
        log.close();
    }

    private void anotherPortStartsAndDelivers() throws Exception {
        ListenerPortMXBean port = site.start("healthy", good, spec -> spec.setQueueName("HEALTHY"));
        Consumers.put(site, "HEALTHY", Original.text("flows"));
        await().until(() -> port.getCommitted() == 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void aBeanThatCannotBeCreatedIsProbedWithOneSessionAndItsWarningIsSummarised(Consumers consumer) throws Exception {
        TestBean broken = TestBean.transacted("broken", (message, transaction) -> { });
        AtomicInteger attempts = new AtomicInteger();
        CompletableFuture<Void> probeEnds = new CompletableFuture<>();
        broken.beforeBegin(() -> {
            attempts.incrementAndGet();
            throw new IllegalStateException("the constructor failed");
        });
        site.send(IntStream.range(0, 12).mapToObj(String::valueOf).toArray(String[]::new));
        ListenerPortMXBean port = site.start("broken", broken,
                consumer.with(spec -> spec.setMaximumSessions(String.valueOf(SESSIONS))));
        await().until(() -> port.isStalled() && attempts.get() > 3);

        anotherPortStartsAndDelivers();

        broken.beforeBegin(() -> Waits.join(probeEnds));
        try {
            await().until(() -> probeEnds.getNumberOfDependents() == 1);
            assertThat(threads.getQueueLength()).as("sessions that want a thread beside the probe").isZero();
        } finally {
            probeEnds.complete(null);
        }
        await().until(() -> port.getCommitted() == 12);
        assertThat(broken.seen()).extracting(TestBean.Seen::deliveryCount).containsOnly(1);
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0112W") && !line.contains("(repeated"))
                .hasSize(3);
    }

    @Test
    void sessionsThatWaitForAMessageHoldNoThread() throws Exception {
        ListenerPortMXBean port = site.start("idle", TestBean.transacted("idle", (message, transaction) -> { }),
                Consumers.NON_ASF.with(spec -> spec.setMaximumSessions(String.valueOf(SESSIONS))));
        site.send("first");
        await().until(() -> port.getCommitted() == 1);

        anotherPortStartsAndDelivers();
    }

    @Test
    void aRedeliveryDelayHoldsNoThread() throws Exception {
        ListenerPortMXBean port = site.start("delayed", failing, Consumers.MARKING.with(spec -> {
            spec.setMaximumRetries("-1");
            spec.setRedeliveryDelay("600000");
        }));
        site.send("waits");
        await().until(() -> port.getRolledBack() == 1);

        anotherPortStartsAndDelivers();
    }

    @Test
    void norDoesThePauseBeforeAPortIsHalfOpen() throws Exception {
        ListenerPortMXBean port = site.start("paused", failing, spec -> {
            spec.setMaximumRetries("-1");
            spec.setMaxSequentialDeliveryFailures("0");
            spec.setHalfOpenAfter("600");
        });
        site.send("fails");
        await().until(() -> port.getState().equals("STOPPED"));

        anotherPortStartsAndDelivers();
    }

    @Test
    void norDoesAnAttemptToReachAQueueManagerThatIsSilent() throws Exception {
        try (Wire wire = new Wire(site.queueManager().port())) {
            wire.silent(true);
            ListenerPortMXBean port = site.activate("connecting", failing, spec -> {
                spec.setPort(String.valueOf(wire.port()));
                spec.setConnectTimeout("600");
                spec.setDrainTimeout("0");
            });

            anotherPortStartsAndDelivers();

            assertThat(port.isStarting()).isTrue();
        }
    }

    @Test
    void aPortWhoseDeliveryGetsNoThreadSaysSo() throws Exception {
        ListenerPortMXBean port = site.start("starved", good, spec -> spec.setStartTimeout("100"));
        threads.acquire();

        site.send("waits");

        await().until(() -> port.getProblem().contains("waiting for a thread of the server"));
        threads.release();
        await().until(() -> port.getCommitted() == 1);
        assertThat(port.getProblem()).isEmpty();
        assertThat(port.getHistory()).extracting(OpenHistoryEntry::getId).contains("BSTP1810W", "BSTP1811I");
    }

    @Test
    void soDoesAPortThatNeedsOneToLookItsSettingsUp() throws Exception {
        try (TestNaming naming = TestNaming.open()) {
            naming.bind("lp/starved", new ListenerPortSettings());
            threads.acquire();

            ListenerPortMXBean port = site.activate("starved", good, spec -> {
                spec.setListenerPortJndi("lp/starved");
                spec.setStartTimeout("100");
            });

            await().until(() -> port.getProblem().contains("waiting for a thread of the server"));
            threads.release();
            await().until(() -> port.getState().equals("STARTED"));
        }
    }
}
