// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestRegistry;
import io.github.backstop.ra.server.TestTransaction;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A bean's sends use its delivery's session. */
@Tag("client")
@Tag("adapter")
class SharedUnitOfWorkTest extends ReplyingSite {

    private final List<Throwable> thrown = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource({"ASF, , false, 4", "MARKING, , false, 4", "ASF, OUT, false, 5", "ASF, queue://QM1/OUT, false, 5",
        "ASF, OUT, true, 6", "MARKING, OUT, true, 6", "NON_ASF, OUT, true, 6"})
    @Tag("adapter")
    void oneSessionNeedsFourRoundTripsAndOneMoreForAReplyAndForARow(Consumers consumer, String queue, boolean row,
                                                                    int roundTrips) throws Exception {
        TestBean bean = bean((message, transaction) -> {
            if (queue != null) {
                reply(queue, message.getBody(String.class));
            }
            if (row) {
                write(message.getBody(String.class), transaction);
            }
        });

        deliver(bean, consumer.with(spec -> { }), numbered(80));

        assertThat(roundTripsFor(1)).isEqualTo(roundTrips);
        assertThat(bean.bodies()).containsExactly(numbered(80));
        assertThat(site.bodies("OUT")).containsExactly(numbered(queue == null ? 0 : 80));
        assertThat(rows).containsExactly(numbered(row ? 80 : 0));
        await().until(() -> isClosed("OUT"));
    }

    @Test
    void aWaitingSessionHoldsNoReplyQueue() throws Exception {
        deliver(bean((message, transaction) -> reply("OUT", "reply")), spec -> spec.setNonASFTimeout("600000"), "one");

        await().until(() -> isClosed("OUT"));
    }

    @ParameterizedTest
    @EnumSource(TestRegistry.class)
    void aReplyAndAReceiveRollBackAndCommitWithTheRequest(TestRegistry registry) throws Exception {
        site.server().offer(registry);
        Consumers.put(site, "OTHER", Original.text("stock"));
        TestBean bean = bean((message, transaction) -> {
            reply("OUT", "before");
            try (JMSContext context = factory.createContext()) {
                reply("OUT", context.createConsumer(context.createQueue("OTHER")).receiveBodyNoWait(String.class));
            }
            if (!message.getJMSRedelivered()) {
                transaction.setRollbackOnly();
            }
        });

        deliver(bean, spec -> spec.setMaximumRetries("2"), "request");

        assertThat(site.bodies("OUT")).containsExactly("before", "stock");
        assertThat(site.depth("OTHER") + site.depth("Q1")).isZero();
        assertThat(calls(Verb.XA_START)).as("a branch for the receive, and no join").hasSize(4)
                .allMatch(call -> call.options() == 0);
    }

    @Test
    void aConnectionThatTheServerDoesNotJoinHasNoBranchAtTheQueueManager() throws Exception {
        site.server().offer(TestRegistry.CLOSED);

        deliver(bean((message, transaction) -> reply("OUT", "reply")), spec -> { }, "request");

        assertThat(site.bodies("OUT")).containsExactly("reply");
        assertThat(calls(Verb.XA_START)).hasSize(1);
    }

    @Test
    void aSendInAnotherTransactionSurvivesTheRollback() throws Exception {
        TestBean bean = bean((message, transaction) -> {
            reply("OUT", "undone");
            TestTransaction inner = new TestTransaction().begin();
            reply("OUT", "audit");
            inner.commitAll();
            reply("OUT", "undone");
            transaction.setRollbackOnly();
        });
        ListenerPortMXBean port = start(bean, spec -> { });

        site.send("request");

        await().until(() -> port.getRolledBack() == 1);
        assertThat(site.bodies("OUT")).containsExactly("audit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"switched off", "another user", "other settings"})
    void otherSendsKeepABranchOfTheirOwn(String why) throws Exception {
        managed.setShareDeliverySession(why.equals("switched off") ? "false" : null);
        managed.setApplicationName(why.equals("other settings") ? "replies" : null);

        deliver(bean((message, transaction) -> {
            try (JMSContext context = factory.createContext(why.equals("another user") ? "audit" : null, "secret")) {
                context.createProducer().send(context.createQueue("OUT"), "reply");
            }
        }), spec -> { }, "request");

        assertThat(site.bodies("OUT")).containsExactly("reply");
        assertThat(calls(Verb.XA_PREPARE)).extracting(RecordedCall::connection).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void aRefusedSendThrowsItsReasonAndTheDeliveryGoesOn() throws Exception {
        site.queueManager().mqsc("DEFINE QLOCAL(FULL) MAXDEPTH(0)");

        deliver(bean((message, transaction) -> {
            for (String queue : List.of("MISSING", "queue://QM1/MISSING", "FULL", "queue://QM1/FULL")) {
                thrown.add(catchThrowable(() -> reply(queue, "refused")));
            }
            reply("OUT", "reply");
        }), spec -> { }, "request");

        assertThat(thrown).extracting(e -> MqFailure.of(e).reason()).containsExactly(2085, 2085, 2053, 2053);
        assertThat(site.bodies("OUT")).containsExactly("reply");
    }

    @Test
    void theSendsOfOneProducerUseOneHandleAndSoKeepTheirClusterBinding() throws Exception {
        deliver(bean((message, transaction) -> {
            Session session = factory.createConnection().createSession();
            MessageProducer producer = session.createProducer(session.createQueue("OUT"));
            for (String part : numbered(3)) {
                producer.send(session.createTextMessage(part));
            }
        }), spec -> { }, "request");

        assertThat(calls(Verb.MQOPEN)).filteredOn(call -> call.object().equals("OUT")).hasSize(1);
        assertThat(calls(Verb.MQPUT)).filteredOn(call -> call.object().equals("OUT")).hasSize(3);
    }

    /** Payara does that to busy connections too when it removes a pool, as for a restart of the adapter. */
    @ParameterizedTest
    @EnumSource(names = {"ASF", "MARKING", "NON_ASF"})
    void anotherThreadCanCleanUpTheConnectionDuringADelivery(Consumers consumer) throws Exception {
        deliver(bean((message, transaction) -> {
            Session session = factory.createConnection().createSession();
            session.createProducer(null).send(session.createQueue("OUT"), message);
            FutureTask<Void> cleanup = new FutureTask<>(() -> {
                pool.newest().cleanup();
                return null;
            });
            new Thread(cleanup).start();
            await().until(cleanup::isDone);
            assertThat(catchThrowable(cleanup::get)).isNull();
        }), consumer.with(spec -> { }), "request");

        assertThat(site.bodies("OUT")).containsExactly("request");
    }

    @Test
    void aKeptProducerFollowsEachDelivery() throws Exception {
        AtomicReference<MessageProducer> kept = new AtomicReference<>();

        deliver(bean((message, transaction) -> {
            if (kept.get() == null) {
                Session session = factory.createConnection().createSession();
                kept.set(session.createProducer(session.createQueue("OUT")));
            }
            kept.get().send(message);
        }), spec -> { }, numbered(3));

        assertThat(site.bodies("OUT")).containsExactly(numbered(3));
        assertThat(calls(Verb.XA_PREPARE)).isEmpty();
    }

    @Test
    void aSendBeforeCompletionIsPartOfTheDelivery() throws Exception {
        deliver(bean((message, transaction) -> transaction.beforeCompletion(() -> {
            try (JMSContext context = factory.createContext()) {
                context.createProducer().send(context.createQueue("OUT"), "flushed");
            }
        })), spec -> { }, "request");

        assertThat(site.bodies("OUT")).containsExactly("flushed");
        assertThat(calls(Verb.XA_START)).hasSize(1);
    }

    @Test
    void nothingIsSentAfterATimeout() throws Exception {
        deliver(bean((message, transaction) -> {
            Session session = factory.createConnection().createSession();
            MessageProducer producer = session.createProducer(session.createQueue("OUT"));
            Message reply = session.createTextMessage("delivery " + message.getIntProperty("JMSXDeliveryCount"));
            producer.send(reply);
            if (!message.getJMSRedelivered()) {
                transaction.timeOut();
                thrown.add(catchThrowable(() -> producer.send(reply)));
            }
        }), spec -> spec.setMaximumRetries("2"), "request");

        assertThat(thrown).singleElement().isInstanceOf(TransactionRolledBackException.class);
        assertThat(site.bodies("OUT")).containsExactly("delivery 2");
    }

    @Test
    void aBrokenConnectionIsNotTheMessagesFault() throws Exception {
        ListenerPortMXBean port = deliver(bean((message, transaction) -> {
            reply("OUT", "first");
            if (!message.getJMSRedelivered()) {
                wire.cut();
            }
            reply("OUT", "second");
        }), spec -> { }, "request");

        assertThat(port.getRolledBack()).isZero();
        assertThat(site.bodies("OUT")).containsExactly("first", "second");
    }

    @Test
    void aNoLocalSubscriberStillMissesItsSessionsPublication() throws Exception {
        List<Optional<String>> received = new CopyOnWriteArrayList<>();

        deliver(bean((message, transaction) -> {
            try (JMSContext context = factory.createContext()) {
                Topic topic = context.createTopic("prices");
                JMSConsumer subscriber = context.createConsumer(topic, null, true);
                context.createProducer().send(topic, "own");
                received.add(Optional.ofNullable(subscriber.receiveBodyNoWait(String.class)));
            }
        }), spec -> { }, "request");

        assertThat(received).containsExactly(Optional.empty());
        assertThat(calls(Verb.MQPUT1)).extracting(RecordedCall::connection)
                .containsExactly(calls(Verb.MQSUB).get(0).connection());
    }
}
