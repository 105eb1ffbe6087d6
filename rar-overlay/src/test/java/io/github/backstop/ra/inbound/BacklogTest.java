// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.Waits;
import jakarta.jms.Connection;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A port keeps its guarantees while its sessions receive directly. */
@Tag("client")
@Tag("adapter")
class BacklogTest {

    private final Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOTHRESH(3) BOQNAME(BOQ) DEFREADA(YES)");

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @CsvSource({"ASF, true", "MARKING, true", "SELECTING, true", "ASF, false", "MARKING, false"})
    void poisonIsDeliveredAsOftenAsTheThresholdSaysAndThenMoved(Consumers consumer, boolean xa) throws Exception {
        String[] sent = IntStream.range(0, 200).mapToObj(i -> (i % 40 == 30 ? "poison" : "good") + i)
                .toArray(String[]::new);
        site.send(sent);
        TestBean bean = bean(xa);

        ListenerPortMXBean port = start(consumer, bean);

        await().until(() -> port.getCommitted() == 195 && site.depth("Q1") == 0 && site.bodies("BOQ").size() == 5);
        List<String> expected = new ArrayList<>(List.of(sent));
        site.bodies("BOQ").forEach(poison -> expected.addAll(List.of(poison, poison)));
        assertThat(bean.bodies()).containsExactlyInAnyOrderElementsOf(expected);
    }

    @ParameterizedTest
    @CsvSource({"MARKING, true", "SELECTING, true", "MARKING, false"})
    void thePortMovesAtItsOwnThreshold(Consumers consumer, boolean xa) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(0)");
        site.send(IntStream.range(0, 200).mapToObj(i -> (i % 40 == 30 ? "poison" : "good") + i).toArray(String[]::new));
        TestBean bean = bean(xa);

        ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> {
            spec.setMaximumSessions("4");
            spec.setMaximumRetries("-1");
            spec.setBackoutThreshold("3");
        }));

        await().until(() -> port.getCommitted() == 195 && port.getMoved() == 5 && site.depth("Q1") == 0);
        assertThat(site.bodies("BOQ")).hasSize(5).allMatch(body -> body.startsWith("poison"));
        assertThat(bean.seen()).hasSize(195 + 3 * 5).doesNotHaveDuplicates();
    }

    @Test
    void aDelayedMessageIsRetriedBeforeTheBacklogEnds() throws Exception {
        site.send("slow");
        site.send(good(1000));
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
            LockSupport.parkNanos(20_000_000); // the backlog outlasts many turns
            if (message.getBody(String.class).equals("slow") && !message.getJMSRedelivered()) {
                transaction.setRollbackOnly();
            }
        });

        site.start("port", bean, spec -> {
            spec.setMaximumSessions("2");
            spec.setMaximumRetries("-1");
            spec.setRedeliveryDelay("500");
        });

        await().until(() -> bean.seen().stream().anyMatch(TestBean.Seen::redelivered));
        assertThat(bean.bodies().lastIndexOf("slow")).isLessThan(900);
    }

    @Test
    void aMarkedMessageIsNotForgottenWhenOneWithItsIdOvertakesIt() throws Exception {
        site.queueManager().mqsc("ALTER QMGR MARKINT(NOLIMIT)");
        Consumers.put(site, Original.text("marked"));
        CompletableFuture<Void> overtaken = new CompletableFuture<>();
        TestBean bean = bean(true);
        bean.whenBegun(() -> Waits.join(overtaken));
        ListenerPortMXBean port = site.start("port", bean, Consumers.MARKING.with(spec -> { }));
        await().until(() -> !bean.transactions().isEmpty());

        Consumers.put(site, Original.text("urgent").with(fields -> {
            fields.priority = 9;
            fields.putDateTime = new GregorianCalendar(2001, 1, 1);
        }));
        overtaken.complete(null);

        await().until(() -> port.getCommitted() == 2);
        assertThat(bean.bodies()).containsExactly("urgent", "marked");
    }

    @Test
    void aMarkedMessageThatFailsElsewhereBeforeItsGetStillWaits() throws Exception {
        site.send("marked");
        Semaphore gets = new Semaphore(0);
        TestBean bean = bean(true);
        bean.whenBegun(() -> Waits.holdUninterruptibly(gets::tryAcquire));
        ListenerPortMXBean port = site.start("port", bean, spec -> spec.setRedeliveryDelay("3600000"));
        await().until(() -> bean.transactions().size() == 1);
        Consumers.put(site, Original.text("urgent").with(fields -> fields.priority = 9));
        gets.release();
        await().until(() -> bean.transactions().size() == 2); // about to get the marked one by its id

        try (Connection other = new MqConnections(ConnectionSettings.of(site.adapter(), null)).connection()) {
            other.start();
            Session session = other.createSession(true, Session.SESSION_TRANSACTED);
            assertThat(session.createConsumer(session.createQueue("Q1")).receiveNoWait()).isNotNull();
            session.rollback();
        }
        site.send("last");
        gets.release(10);

        await().until(() -> port.getCommitted() >= 2);
        assertThat(bean.bodies()).containsExactly("urgent", "last");
    }

    @Test
    void withoutATransactionAFailedMessageThatIsNotPersistentReturns() throws Exception {
        site.send(good(100));
        site.sendNotPersistent("poison");
        TestBean bean = bean(false);

        start(Consumers.ASF, bean);

        await().until(() -> bean.seen().contains(new TestBean.Seen("poison", 2, true)));
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "MARKING"})
    void nothingIsReceivedAfterAStop(Consumers consumer) throws Exception {
        site.send(good(200));
        AtomicInteger calls = new AtomicInteger();
        CompletableFuture<Void> stopping = new CompletableFuture<>();
        ListenerPortMXBean port = start(consumer, TestBean.transacted("bean", (message, transaction) -> {
            if (calls.incrementAndGet() > 100) {
                Waits.join(stopping);
            }
        }));
        await().until(() -> calls.get() == 104);

        CompletableFuture<Void> stop = CompletableFuture.runAsync(port::stop);
        Ports.awaitState("port", "STOPPING");
        stopping.complete(null);

        stop.join();
        await().until(() -> site.queueManager().queue("Q1").openInputCount() == 0);
        assertThat(calls).hasValue(104);
        assertThat(site.backoutCounts("Q1")).hasSize(96).containsOnly(0);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "SELECTING"})
    void theSelectorStillApplies(Consumers consumer) throws Exception {
        site.sendColored(IntStream.range(0, 150).mapToObj(i -> i % 15 == 0 ? "blue" : "red").toArray(String[]::new));

        ListenerPortMXBean port = site.start("port", bean(true), consumer.with(spec -> {
            spec.setMaximumSessions("4");
            spec.setMessageSelector("color = 'green' OR color = 'red'");
        }));

        await().until(() -> port.getCommitted() == 140);
        assertThat(site.bodies("Q1")).hasSize(10).containsOnly("blue");
    }

    @ParameterizedTest
    @CsvSource({"ASF, true", "MARKING, true", "ASF, false"})
    void sessionsThatMeetDamagedMessagesAreReplaced(Consumers consumer, boolean xa) throws Exception {
        site.send(good(100));
        DamagedMessages damaged = new DamagedMessages(7);
        for (int i = 0; i < 20; i++) {
            byte[] id = {(byte) (i + 1)};
            Consumers.put(site, damaged.next().with(fields -> fields.messageId = id));
        }
        site.send(good(50));

        ListenerPortMXBean port = start(consumer, xa ? TestBean.forgetful("bean", (message, transaction) -> { })
                : TestBean.withoutTransaction("bean", (message, transaction) -> { }));

        await().until(() -> site.depth("Q1") == 0 && port.getCommitted() + site.depth("BOQ") == 170);
        assertThat(port.getState()).isEqualTo("STARTED");
    }

    /** The queue manager refuses the selector, matches nothing with it, or matches everything. */
    @ParameterizedTest
    @CsvSource({"ASF, ??, 2459", "MARKING, ??, 2459", "ASF, ' <',", "MARKING, ' <', matches no message",
        "ASF, >=, redelivered", "MARKING, >=, redelivered"})
    void theFinderTakesOverIfTheQueueManagerMisreadsTheSelector(Consumers consumer, String operator, String warning)
            throws Exception {
        site.send(IntStream.range(0, 120).mapToObj(i -> (i > 60 && i % 6 == 1 ? "poison" : "good") + i)
                .toArray(String[]::new));
        TestBean bean = bean(true);
        AdapterLog log = new AdapterLog();
        try (Wire wire = new Wire(site.queueManager().port())) {
            wire.replace("BackoutCount = 0", "BackoutCount" + operator + " 0");
            site.adapter().setPort(String.valueOf(wire.port()));

            ListenerPortMXBean port = start(consumer, bean);

            await().until(() -> port.getCommitted() == 110 && site.queue("BOQ").isSettledAt(10)
                    && site.depth("Q1") == 0);
            assertThat(bean.seen()).hasSize(110 + 3 * 10).doesNotHaveDuplicates();
            assertThat(log.lines()).filteredOn(line -> line.contains("BSTP1650W")).hasSize(warning == null ? 0 : 1)
                    .allMatch(line -> line.contains(warning));
        } finally {
            log.close();
        }
    }

    @Test
    void directReceiveCannotBeSwitchedOffWhereNothingBrowses() {
        assertThatThrownBy(() -> site.activate("port", bean(true),
                Consumers.NON_ASF.with(spec -> spec.setDirectReceive("false"))))
                .hasMessageContaining("directReceive=false");
    }

    private ListenerPortMXBean start(Consumers consumer, TestBean bean) throws Exception {
        return site.start("port", bean, consumer.with(spec -> {
            spec.setMaximumSessions("4");
            spec.setMaximumRetries("-1");
        }));
    }

    private static String[] good(int count) {
        return IntStream.range(0, count).mapToObj(i -> "good" + i).toArray(String[]::new);
    }

    private static TestBean bean(boolean xa) {
        TestBean.Handler handler = (message, transaction) -> {
            if (message.getBody(String.class).startsWith("poison")) {
                throw new IllegalStateException("sold out");
            }
        };
        return xa ? TestBean.transacted("bean", handler) : TestBean.withoutTransaction("bean", handler);
    }
}
