// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.call.GetOptions;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.TestBean;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Guards throughput on a network by counting calls. A bare XA loop needs four per message. */
@Tag("client")
@Tag("adapter")
class RoundTripsTest {

    private final Site site = new Site("DEFINE QLOCAL(Q1)");
    private TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
        if (message.getBody(String.class).equals("bad")) {
            transaction.setRollbackOnly();
        }
    });
    private int uncounted;

    @BeforeEach
    void leaveOutTheDepthWatch() {
        site.adapter().setQueueWatchInterval("0");
    }

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @CsvSource({"ASF, true", "MARKING, true", "SELECTING, true", "ASF, false", "MARKING, false"})
    @Tag("adapter")
    void aBacklogDoesNotPassThroughTheFinder(Consumers consumer, boolean xa) throws Exception {
        TestBean.Handler overlapping = overlapAtFirst();
        bean = xa ? TestBean.transacted("bean", overlapping) : TestBean.withoutTransaction("bean", overlapping);
        ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> spec.setMaximumSessions("4")));

        deliver(port, 600);

        assertThat(count(RoundTripsTest::marks)).isLessThan(200);
        assertThat(count(call -> call.verb() != Verb.MQPUT)).isLessThan(600 * (xa ? 5 : 3));
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "MARKING"})
    void withoutDirectReceiveEachMessageIsMarked(Consumers consumer) throws Exception {
        ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> {
            spec.setMaximumSessions("4");
            spec.setDirectReceive("false");
        }));

        deliver(port, 100);

        assertThat(count(RoundTripsTest::marks)).isGreaterThanOrEqualTo(100);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "MARKING", "SELECTING"})
    void oneSessionDoesNotOpenTheQueueForEachMessage(Consumers consumer) throws Exception {
        deliver(site.start("port", bean, consumer.with(spec -> { })), 100);

        assertThat(count(call -> call.verb() == Verb.MQOPEN && call.object().equals("Q1"))).isLessThan(20);
        assertThat(count(call -> call.verb() == Verb.XA_START)).as("one may find the queue empty")
                .isBetween(100L, 101L);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "MARKING"})
    void messagesThatComeOneByOneCostNoEmptyTransaction(Consumers consumer) throws Exception {
        ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> spec.setMaximumSessions("4")));

        for (int i = 0; i < 10; i++) {
            deliver(port, 1);
        }

        assertThat(bean.transactions()).hasSize(10);
    }

    @Test
    void aSelectorWaitsOnAnEmptyQueueInsteadOfBrowsingAgain() throws Exception {
        site.time().holdLimits(true);
        try (KeptSideConnection kept = new KeptSideConnection(site)) {
            ListenerPortMXBean port = site.start("port", bean, Consumers.SELECTING.with(spec -> { }));
            await().until(() -> !port.isStarting() && count(RoundTripsTest::waits) > 1);

            countFromNow();
            await().until(() -> count(RoundTripsTest::waits) > 1);

            assertThat(calls()).allMatch(RoundTripsTest::waits);
            deliver(port, 1);
        }
    }

    @Test
    void aSelectorDoesNotBrowseTheMessagesThatWait() throws Exception {
        ListenerPortMXBean port = site.start("port", bean, Consumers.SELECTING.with(spec -> {
            spec.setMaximumRetries("-1");
            spec.setRedeliveryDelay("3600000");
        }));
        send("bad", 48);
        await().until(() -> port.getRolledBack() == 48);
        countFromNow();
        await().until(() -> count(RoundTripsTest::waits) > 1); // so it has seen the last rollback

        countFromNow();
        await().until(() -> count(RoundTripsTest::waits) > 1);

        assertThat((long) calls().size()).isLessThan(12 * (count(RoundTripsTest::waits) + 1));
    }

    @Test
    void manyDelayedMessagesAreNotMarkedAgainAndAgain() throws Exception {
        site.queueManager().mqsc("ALTER QMGR MARKINT(200)");
        ListenerPortMXBean port = site.start("port", bean, spec -> {
            spec.setMaximumRetries("-1");
            spec.setRedeliveryDelay("3600000");
        });
        send("bad", 100);
        await().until(() -> count(call -> call.verb() == Verb.MQGET && !call.failed()
                && call.descriptor().backoutCount() > 0
                && (call.options() & GetOptions.MARK_BROWSE_HANDLE) != 0) == 100);

        deliver(port, 50);

        assertThat(count(call -> marks(call) && call.descriptor().backoutCount() > 0)).isZero();
        assertThat(site.backoutCounts("Q1")).hasSize(100).containsOnly(1);
    }

    @Test
    void marksThatEndFasterThanTheyAreRenewedHoldUpNoMessage() throws Exception {
        site.queueManager().mqsc("ALTER QMGR MARKINT(1)");
        ListenerPortMXBean port = site.start("port", bean, spec -> {
            spec.setMaximumRetries("-1");
            spec.setRedeliveryDelay("3600000");
        });
        send("bad", 30);
        await().until(() -> port.getRolledBack() == 30);

        send("good", 1);

        await().until(() -> port.getCommitted() == 1);
        assertThat(site.backoutCounts("Q1")).hasSize(30).containsOnly(1);
    }

    @Test
    void idlePortsShareOneWatchThread() throws Exception {
        for (int i = 0; i < 3; i++) {
            site.start("port" + i, TestBean.transacted("bean" + i, (message, transaction) -> { }), spec -> { });
        }

        assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
                .filteredOn(name -> name.startsWith("backstop-watch-")).hasSize(1);
    }

    /** A port notices a backlog by deliveries that overlap. With an empty bean that would be up to the scheduler. */
    private static TestBean.Handler overlapAtFirst() {
        List<CompletableFuture<Void>> begun = Stream.generate(CompletableFuture<Void>::new).limit(24).toList();
        AtomicInteger deliveries = new AtomicInteger();
        return (message, transaction) -> {
            int number = deliveries.getAndIncrement();
            if (number < begun.size()) {
                begun.get(number).complete(null);
                begun.get(Math.min(number + 1, begun.size() - 1)).orTimeout(1, TimeUnit.MINUTES).join();
            }
        };
    }

    private static boolean marks(RecordedCall call) {
        return call.verb() == Verb.DELIVER || (call.verb() == Verb.MQGET && !call.failed()
                && (call.options() & GetOptions.MARK_BROWSE_CO_OP) != 0);
    }

    private static boolean waits(RecordedCall call) {
        return call.verb() == Verb.MQGET && (call.options() & GetOptions.WAIT) != 0;
    }

    private void deliver(ListenerPortMXBean port, int messages) throws Exception {
        long expected = port.getCommitted() + messages;
        countFromNow();
        send("good", messages);
        await().until(() -> port.getCommitted() == expected);
    }

    private void send(String body, int times) throws Exception {
        site.send(Collections.nCopies(times, body).toArray(String[]::new));
    }

    private void countFromNow() {
        uncounted += calls().size();
    }

    private List<RecordedCall> calls() {
        return site.queueManager().recorder().calls().stream().skip(uncounted).toList();
    }

    private long count(Predicate<RecordedCall> which) {
        return calls().stream().filter(which).count();
    }
}
