// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestTransaction;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** outageDetection with IBM's client. Messages named "bad" always fail, and all do during an outage. */
@Tag("client")
@Tag("adapter")
class OutageDetectionTest {
    private static final String PORT = "outage";

    private final List<String> processed = new CopyOnWriteArrayList<>();
    private final TestBean bean = TestBean.transacted("bean", this::handle);
    private volatile Failure outage;
    private volatile Failure poison = Failure.OWN_EXCEPTION;
    private Site site;

    enum Failure {
        REFUSED_CONNECTION, OWN_EXCEPTION, ROLLBACK_ONLY
    }

    private void handle(Message message, TestTransaction transaction) throws JMSException {
        String body = message.getBody(String.class);
        Failure failure = outage == null && body.startsWith("bad") ? poison : outage;
        if (failure == null) {
            processed.add(body);
        } else if (failure == Failure.ROLLBACK_ONLY) {
            transaction.setRollbackOnly();
        } else {
            throw new IllegalStateException("no", failure == Failure.OWN_EXCEPTION ? null : new ConnectException());
        }
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void queues(int threshold) {
        site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOTHRESH(" + threshold + ") BOQNAME(BOQ)");
    }

    private static Consumer<BackstopActivationSpec> detecting(Consumers consumer, int sessions) {
        return consumer.with(spec -> {
            spec.setOutageDetection("true");
            spec.setOutagePause("1");
            spec.setOutagePauseLimit("1");
            spec.setMaximumRetries("5");
            spec.setMaxSequentialDeliveryFailures("200");
            spec.setMaximumSessions(String.valueOf(sessions));
        });
    }

    private ListenerPortMXBean start(Consumers consumer, int sessions) throws ResourceException {
        return site.start(PORT, bean, detecting(consumer, sessions));
    }

    private String[] send(String prefix, int count) throws JMSException {
        String[] bodies = IntStream.range(0, count).mapToObj(number -> prefix + number).toArray(String[]::new);
        site.send(bodies);
        return bodies;
    }

    /** The operator's "try now" saves the waits. */
    private static void failAttempts(ListenerPortMXBean port, int attempts) {
        for (int attempt = 1; attempt <= attempts; attempt++) {
            await().until(() -> !port.getNextAttempt().isEmpty());
            long before = port.getRolledBack();
            port.tryNow("test");
            await().until(() -> port.getRolledBack() > before);
        }
    }

    private void assertRecovers(String... good) {
        outage = null;
        await().untilAsserted(() -> assertThat(processed).containsExactlyInAnyOrder(good));
        Ports.awaitState(PORT, "STARTED");
        site.awaitEmpty("Q1");
        assertThat(site.depth("BOQ")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"ASF, 1, REFUSED_CONNECTION, 120", "ASF, 10, OWN_EXCEPTION, 120", "ASF, 10, REFUSED_CONNECTION, 1",
        "ASF, 10, ROLLBACK_ONLY, 2", "NON_ASF, 1, ROLLBACK_ONLY, 120", "NON_ASF, 10, REFUSED_CONNECTION, 1",
        "NON_ASF, 10, OWN_EXCEPTION, 120", "MARKING, 1, OWN_EXCEPTION, 120", "MARKING, 10, REFUSED_CONNECTION, 1",
        "SELECTING, 10, ROLLBACK_ONLY, 120"})
    void anOutageEndsWithEachMessageProcessedOnce(Consumers consumer, int sessions, Failure failure, int messages)
            throws Exception {
        queues(2);
        outage = failure;
        ListenerPortMXBean port = start(consumer, sessions);
        String[] good = send("good", messages);
        failAttempts(port, 4);
        assertThat(port.isPaused()).isTrue();
        assertThat(port.getState()).isEqualTo("RECOVERING");
        assertThat(port.getOutages()).isEqualTo(1);
        assertRecovers(good);
    }

    @Test
    void thePauseShowsItsCauseAndAMessageThatIsPutBackIsUnchanged() throws Exception {
        queues(3);
        outage = Failure.REFUSED_CONNECTION;
        site.send("good");
        QueuedMessage sent = site.queueManager().queue("Q1").browse().get(0);
        site.activate(PORT, bean, detecting(Consumers.ASF, 1).andThen(spec -> {
            spec.setOutagePause("600");
            spec.setOutagePauseLimit("600");
        }));
        ListenerPortMXBean port = Ports.port(PORT);
        await().until(() -> port.isPaused() && site.backoutCounts("Q1").equals(List.of(0)));

        assertThat(site.queueManager().queue("Q1").browse().get(0)).usingRecursiveComparison().isEqualTo(sent);
        assertThat(port.getPauseCause()).startsWith("java.net.ConnectException");
        assertThat(Instant.parse(port.getNextAttempt())).isAfter(Instant.parse(port.getPausedSince()));
        assertThat(port.explain().getSteps().get(0)).contains("ConnectException", port.getNextAttempt());
        assertThat(port.getHistory()).anyMatch(entry -> entry.getText().contains("paused by an outage"));

        port.dismissOutage("test");
        await().until(() -> site.queue("BOQ").isSettledAt(1));
        assertThat(bean.bodies()).as("one excused delivery, and three that count").hasSize(4);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF"})
    void aBeanWithoutATransactionIsProtectedToo(Consumers consumer) throws Exception {
        queues(2);
        outage = Failure.OWN_EXCEPTION;
        String[] good = send("good", 8);
        failAttempts(site.activate(PORT, TestBean.withoutTransaction("bean", this::handle), detecting(consumer, 2)), 3);
        assertRecovers(good);
    }

    @Test
    void messagesThatShareAnIdAreEachPutBack() throws Exception {
        queues(2);
        outage = Failure.OWN_EXCEPTION;
        String[] good = {"one", "two", "three", "four", "five", "six", "seven"};
        MQQueueManager sender = new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
        for (String body : good) {
            MQMessage message = new MQMessage();
            message.messageId = "the same id for them all".getBytes(StandardCharsets.US_ASCII);
            message.format = CMQC.MQFMT_STRING;
            message.writeString(body);
            sender.put("Q1", message);
        }
        sender.disconnect();
        failAttempts(site.activate(PORT, bean, detecting(Consumers.ASF, 1)), 4);
        assertRecovers(good);
    }

    @Test
    void aFullReplyQueueIsAnOutage() throws Exception {
        site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOTHRESH(2) BOQNAME(BOQ)\n"
                + "DEFINE QLOCAL(REPLIES) MAXDEPTH(1)");
        try (Connection connection = new MqConnections(ConnectionSettings.of(site.adapter(), null)).connection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            MessageProducer replies = session.createProducer(session.createQueue("REPLIES"));
            replies.send(session.createTextMessage("unread"));
            ListenerPortMXBean port = site.start(PORT, TestBean.transacted("bean", (message, transaction) -> {
                replies.send(session.createTextMessage("reply"));
                handle(message, transaction);
            }), detecting(Consumers.ASF, 1));
            site.send("good");
            failAttempts(port, 3);
            assertThat(port.getPauseCause()).contains("MQRC_Q_FULL");
            site.receive("REPLIES");
            assertRecovers("good");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSED_CONNECTION", "OWN_EXCEPTION"})
    void anOutageOutlastsRestartsOfSeveralServers(Failure failure) throws Exception {
        queues(2);
        outage = failure;
        String[] good = send("good", 12);
        for (int life = 0; life < 3; life++) {
            site.deactivateAll();
            for (Consumers consumer : List.of(Consumers.NON_ASF, Consumers.MARKING)) {
                site.activate(consumer.name(), TestBean.transacted(consumer.name(), this::handle),
                        detecting(consumer, 2));
            }
            failAttempts(site.activate(PORT, bean, detecting(Consumers.ASF, 2)), 1);
        }
        assertRecovers(good);
    }

    @ParameterizedTest
    @CsvSource({"ASF, REFUSED_CONNECTION", "NON_ASF, OWN_EXCEPTION", "MARKING, ROLLBACK_ONLY"})
    void oneSessionWithoutAThresholdKeepsTheOrder(Consumers consumer, Failure failure) throws Exception {
        queues(0);
        outage = failure;
        ListenerPortMXBean port = site.start(PORT, bean, detecting(consumer, 1).andThen(spec -> {
            spec.setOutagePause("600");
            spec.setOutagePauseLimit("600");
        }));
        String[] good = send("good", 20);
        failAttempts(port, 6);
        await().until(() -> !port.getNextAttempt().isEmpty());
        outage = null;
        port.tryNow("test");
        assertRecovers(good);
        assertThat(processed).containsExactly(good);
    }

    @ParameterizedTest
    @CsvSource({"ASF, 1, OWN_EXCEPTION", "NON_ASF, 4, ROLLBACK_ONLY", "MARKING, 4, REFUSED_CONNECTION"})
    void goodMessagesBehindARunOfBadOnesFlowAndTheBadOnesAreMoved(Consumers consumer, int sessions, Failure failure)
            throws Exception {
        queues(3);
        poison = failure;
        String[] bad = send("bad", 60);
        String[] good = send("good", 20);
        ListenerPortMXBean port = site.activate(PORT, bean, detecting(consumer, sessions));
        await().untilAsserted(() -> assertThat(processed).containsExactlyInAnyOrder(good));
        await().untilAsserted(() -> assertThat(site.bodies("BOQ")).containsExactlyInAnyOrder(bad));
        assertThat(port.getOutages()).isLessThanOrEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void poisonAmongGoodMessagesGetsItsUsualDeliveriesAndPausesNothing(Consumers consumer) throws Exception {
        queues(3);
        site.send("good1", "bad", "good2");
        ListenerPortMXBean port = start(consumer, 1);
        await().until(() -> site.queue("BOQ").isSettledAt(1) && processed.size() == 2);
        assertThat(bean.bodies()).containsExactly("good1", "bad", "bad", "good2", "bad");
        assertThat(port.getOutages()).isZero();
    }

    @Test
    void aMessageThatWasMovedBeforeTheOutageShowedComesBack() throws Exception {
        queues(2);
        outage = Failure.OWN_EXCEPTION;
        ListenerPortMXBean port = start(Consumers.ASF, 1);
        site.send("first");
        await().until(() -> site.queue("BOQ").isSettledAt(1));
        site.send("second");
        await().until(port::isPaused);
        assertRecovers("first", "second");
    }

    @Test
    void aListedPoisonExceptionMovesAtTheFirstFailure() throws Exception {
        queues(0);
        site.start(PORT, bean, spec -> spec.setPoisonExceptions("java.io.IOException, java.lang.RuntimeException"));
        site.send("bad", "good");
        await().until(() -> processed.size() == 1);
        assertThat(site.bodies("BOQ")).containsExactly("bad");
        assertThat(bean.bodies()).containsExactly("bad", "good");
    }

    @Test
    void aMisspeltExceptionIsNamedInTheLog() throws Exception {
        queues(0);
        try (AdapterLog log = new AdapterLog()) {
            site.start(PORT, bean, spec -> spec.setPoisonExceptions("java.io.IOException java.io.IOExeption"));
            assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP1713W")).singleElement().asString()
                    .contains("IOExeption");
        }
    }

    @Test
    void aDurableSubscriptionPausesForAKnownCause() throws Exception {
        queues(0);
        outage = Failure.REFUSED_CONNECTION;
        ListenerPortMXBean port = site.subscribe(PORT, bean, "prices",
                Site.durable("shop", "prices", detecting(Consumers.ASF, 1)));
        site.publish("prices", "one", "two");
        failAttempts(port, 6);
        // An attempt that has failed delivers until its start ends, and could leave the next one no message.
        await().until(() -> !port.getNextAttempt().isEmpty());
        assertRecovers("one", "two");
    }

    @Test
    void whatCannotBeDoneSafelyIsRefusedWithTheReason() throws Exception {
        queues(1);
        assertThatThrownBy(() -> site.activate(PORT, bean, Site.subscription("prices", detecting(Consumers.ASF, 1))))
                .hasMessageContaining("non-durable");
        assertThatThrownBy(() -> site.activate(PORT, bean, Site.subscription("prices",
                spec -> spec.setPoisonExceptions("a.B")))).hasMessageContaining("only IBM's client can move");
        assertThatThrownBy(() -> site.activate(PORT, bean, spec -> spec.setOutageExceptions("a.B")))
                .hasMessageContaining("outageDetection=true");
        assertThatThrownBy(() -> site.activate(PORT, bean, spec -> spec.setPoisonExceptions("IOException")))
                .hasMessageContaining("with their packages");

        ListenerPortMXBean port = site.activate(PORT, bean, detecting(Consumers.ASF, 1));
        await().until(() -> port.getStoppedBy().equals("CONFIGURATION"));
        assertThat(port.getReason()).contains("BOTHRESH(1)");
    }
}
