// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.TestBean;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import java.util.Collections;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unbroken run of poison messages, as an outage makes it, costs the same for each message. */
@Tag("client")
@Tag("adapter")
class PoisonRunTest {
    private static final int MESSAGES = 8;

    private final Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOTHRESH(3) BOQNAME(BOQ)");
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
        if (message.getBody(String.class).startsWith("bad")) {
            transaction.setRollbackOnly();
        }
    });

    @AfterEach
    void close() {
        site.close();
    }

    private ListenerPortMXBean start(Consumers consumer, String engine, int sessions) throws ResourceException {
        return site.start("port", bean, consumer.with(spec -> {
            spec.setNonASFTimeout(consumer == Consumers.NON_ASF ? "600000" : null); // no idle wait commits
            spec.setEngine(engine);
            spec.setMaximumRetries("-1");
            spec.setMaximumSessions(String.valueOf(sessions));
        }));
    }

    private void assertEachIsMovedOnce() {
        site.awaitEmpty("Q1");
        assertThat(site.queueManager().queue("BOQ").browse()).hasSize(MESSAGES);
        assertThat(site.queueManager().recorder().calls(Verb.MQPUT, "BOQ")).hasSize(MESSAGES);
        assertThat(bean.bodies()).filteredOn(body -> body.startsWith("bad")).hasSize(3 * MESSAGES);
    }

    private void sendRun() throws JMSException {
        site.send(IntStream.range(0, MESSAGES).mapToObj(number -> "bad " + number).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"ASF, IBM, 3", "NON_ASF, IBM, 1", "NON_ASF, IBM, 3", "NON_ASF, BACKSTOP, 3", "MARKING, BACKSTOP, 3",
        "SELECTING, BACKSTOP, 1"})
    void eachMessageOfABacklogIsMovedOnce(Consumers consumer, String engine, int sessions) throws Exception {
        sendRun();

        start(consumer, engine, sessions);

        assertEachIsMovedOnce();
        assertThat(site.queueManager().recorder().calls(Verb.XA_START)).hasSizeLessThan(8 * MESSAGES);
    }

    @ParameterizedTest
    @CsvSource({"IBM, 0", "BACKSTOP, " + MESSAGES})
    void waitingSessionsLeaveAMessageToItsMover(String engine, int movedByThePort) throws Exception {
        ListenerPortMXBean port = start(Consumers.NON_ASF, engine, 5);

        for (int sent = 1; sent <= MESSAGES; sent++) {
            site.send("bad " + sent);
            int expected = sent;
            await().until(() -> site.depth("Q1") == 0 && site.queue("BOQ").isSettledAt(expected));
        }

        assertEachIsMovedOnce();
        await().until(() -> port.getMoved() == movedByThePort);
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 1", "true, 3"})
    void soIsEachPublication(boolean durable, int sessions) throws Exception {
        site.queueManager().mqsc("""
                DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) DEFSOPT(SHARED) SHARE BOTHRESH(3) BOQNAME(BOQ)
                DEFINE TOPIC(NEWS) TOPICSTR('news') MDURMDL(MODEL) MNDURMDL(MODEL)""");
        Consumer<BackstopActivationSpec> values = spec -> {
            spec.setNonASFTimeout("600000");
            spec.setMaximumRetries("-1");
            spec.setMaximumSessions(String.valueOf(sessions));
            spec.setSharedSubscription(String.valueOf(sessions > 1));
        };
        site.subscribe("port", bean, "news", durable ? Site.durable("server1", "news", values) : values);

        site.publish("news", IntStream.range(0, 3 * MESSAGES).mapToObj(number -> "bad " + number)
                .toArray(String[]::new));

        await().until(() -> site.queueManager().recorder().calls(Verb.MQPUT, "BOQ").size() >= 3 * MESSAGES
                && bean.bodies().size() == 9 * MESSAGES);
        site.publish("news", Collections.nCopies(sessions, "good").toArray(String[]::new));
        await().until(() -> site.queueManager().queue("BOQ").browse().size() == 3 * MESSAGES);
        // sessions that share a subscription can undo a move; without the sweep it takes 852 puts
        assertThat(site.queueManager().recorder().calls(Verb.MQPUT, "BOQ"))
                .hasSizeBetween(3 * MESSAGES, 3 * MESSAGES * (sessions == 1 ? 1 : 10));
    }

    @Test
    void messagesWithOneIdAreMovedOnceToo() throws Exception {
        Consumers.put(site, IntStream.range(0, MESSAGES).mapToObj(number -> Original.text("bad " + number))
                .toArray(Original[]::new));

        start(Consumers.NON_ASF, "IBM", 1);

        site.awaitEmpty("Q1");
        assertThat(site.depth("BOQ")).isEqualTo(MESSAGES);
        assertThat(site.queueManager().recorder().calls(Verb.MQPUT, "BOQ")).hasSizeLessThan(3 * MESSAGES);
    }

    @Test
    void messagesThatAreAtTheThresholdAlreadyAreMovedAtTheStart() throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(0)");
        sendRun();
        backOutAll(3);
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(3)");

        start(Consumers.NON_ASF, "IBM", 1);

        site.awaitEmpty("Q1");
        assertThat(site.queueManager().recorder().calls(Verb.MQPUT, "BOQ")).hasSize(MESSAGES);
        assertThat(bean.bodies()).isEmpty();
    }

    @Test
    void aThresholdThatIsRaisedMeanwhileHidesNoMessage() throws Exception {
        start(Consumers.NON_ASF, "IBM", 1);
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(5)");

        site.send("bad", "good");

        site.awaitEmpty("Q1");
        assertThat(bean.bodies()).containsExactly("bad", "bad", "bad", "bad", "bad", "good");
    }

    private void backOutAll(int times) throws JMSException {
        try (Connection connection = new MqConnections(ConnectionSettings.of(site.adapter(), null)).connection()) {
            connection.start();
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            MessageConsumer consumer = session.createConsumer(session.createQueue("Q1"));
            for (int round = 0; round < times; round++) {
                for (int i = 0; i < MESSAGES; i++) {
                    assertThat(consumer.receiveNoWait()).isNotNull();
                }
                session.rollback();
            }
        }
    }
}
