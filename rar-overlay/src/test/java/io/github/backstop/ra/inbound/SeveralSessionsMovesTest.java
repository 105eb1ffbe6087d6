// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.consumer.MarkingConsumer;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With several sessions on a queue, a move at BOTHRESH keeps the headers and folders that IBM's client would drop. */
@Tag("client")
class SeveralSessionsMovesTest extends MoverFixture {
    private static final int POISON = 3;
    private static final int GOOD = 4;
    private static final String IBM = "IBM's connection consumer";
    private static final Original WHOLE = SenderHeader.MQHSAP.before(Original.text("order"));

    private final TestBean choosy = TestBean.transacted("bean", (message, transaction) -> {
        if (message.getJMSCorrelationIDAsBytes()[0] == POISON) {
            transaction.setRollbackOnly();
        }
    });

    enum Setup {
        DEFAULT(spec -> { }),
        SELECTOR(spec -> spec.setMessageSelector("absent IS NULL")),
        NO_DIRECT_RECEIVE(spec -> spec.setDirectReceive("false")),
        OWN_QUEUE(spec -> spec.setBackoutRequeueQueue("BOQ")),
        NEXT_DELIVERY(spec -> spec.setRequeueAt("NEXT_DELIVERY")),
        NON_ASF(spec -> spec.setNonASFTimeout("200"));

        @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
        private final Consumer<BackstopActivationSpec> values;

        Setup(Consumer<BackstopActivationSpec> values) {
            this.values = values;
        }
    }

    @ParameterizedTest
    @CsvSource({"DEFAULT, 3", "SELECTOR, 1"})
    void eachMovedMessageIsWhole(Setup setup, int threshold) throws Exception {
        assertWholeMoves(setup, threshold, 12);
    }

    /** The races between sessions need many failures at once. */
    @ParameterizedTest
    @CsvSource({"DEFAULT, 1", "DEFAULT, 2", "DEFAULT, 3", "SELECTOR, 1", "SELECTOR, 3", "NO_DIRECT_RECEIVE, 2",
        "OWN_QUEUE, 2", "NEXT_DELIVERY, 2", "NON_ASF, 2"})
    @Tag("adapter")
    void alsoInALongRun(Setup setup, int threshold) throws Exception {
        assertWholeMoves(setup, threshold, 200);
    }

    /** As after a failure on another server. With SHARECNV(0) the client moves it, but does not rewrite it. */
    @ParameterizedTest
    @CsvSource({"DEFAULT, 10, 5", "SELECTOR, 10, 5", "SELECTOR, 0, 5", "DEFAULT, 10, 1", "SELECTOR, 10, 1",
        "NON_ASF, 10, 1", "NON_ASF, 10, 5"})
    @Tag("adapter")
    void alsoOneThatReachesTheThresholdElsewhere(Setup setup, int sharing, String sessions) throws Exception {
        site.queueManager().mqsc("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) SHARECNV(" + sharing + ")");
        MQQueueManager other = takeElsewhere(marked(WHOLE, POISON));
        start(setup.values.andThen(spec -> spec.setMaximumSessions(sessions)));

        other.backout();
        other.disconnect();

        assertOnlyWholeOnes(1);
    }

    @ParameterizedTest
    @CsvSource({"DEFAULT, SHARED", "SELECTOR, SHARED", "NON_ASF, SHARED", "DEFAULT, EXCL", "SELECTOR, EXCL"})
    @Tag("adapter")
    void alsoOneThatReachedItBeforeTheStartBehindANewMessage(Setup setup, String input) throws Exception {
        MQQueueManager other = takeElsewhere(marked(WHOLE, POISON));
        other.backout();
        other.disconnect();
        put("Q1", marked(Original.text("urgent"), GOOD).with(fields -> fields.priority = 9));
        site.queueManager().mqsc("ALTER QLOCAL(Q1) DEFSOPT(" + input + ")");

        start(setup.values);

        assertOnlyWholeOnes(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"DEFAULT", "SELECTOR", "NON_ASF"})
    @Tag("adapter")
    void oneThatFailsElsewhereAfterBothreshWasRaisedIsDelivered(Setup setup) throws Exception {
        MQQueueManager other = takeElsewhere(marked(WHOLE, GOOD));
        ListenerPortMXBean port = start(setup.values);
        await().until(() -> !port.isStarting());
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(5)");

        other.backout();
        other.disconnect();

        await().until(() -> port.getCommitted() == 1 || site.depth("BOQ") == 1);
        assertThat(on("BOQ")).isEmpty();
    }

    @Test
    @Tag("adapter")
    void alsoBeforeAStartWithOutageDetection() throws Exception {
        MQQueueManager other = takeElsewhere(marked(WHOLE, POISON));
        other.backout();
        other.accessQueue("Q1", CMQC.MQOO_INPUT_SHARED).get(new MQMessage(), inSyncpoint());
        other.backout();
        other.disconnect();
        put("Q1", marked(Original.text("urgent"), GOOD).with(fields -> fields.priority = 9));
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(2) DEFSOPT(EXCL)");

        start(spec -> spec.giveAll(Map.of("outageDetection", "true", "maximumSessions", "1")));

        assertOnlyWholeOnes(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "absent IS NULL"})
    @Tag("adapter")
    void alsoOnTwoServersWithOneSessionEach(String selector) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(2)");
        for (String name : List.of("one", "other")) {
            site.start(name, TestBean.transacted(name, (message, transaction) -> transaction.setRollbackOnly()),
                    spec -> spec.giveAll(Map.of("maximumRetries", "-1", "messageSelector", selector)));
        }

        for (int sent = 1; sent <= 10; sent++) {
            put("Q1", marked(WHOLE, POISON));
            assertOnlyWholeOnes(sent);
        }
    }

    @Test
    @Tag("adapter")
    void anotherConsumersMessageAtTheThresholdStays() throws Exception {
        MQQueueManager other = takeElsewhere(marked(WHOLE, POISON));
        other.backout();
        other.disconnect();

        ListenerPortMXBean port = start(spec -> spec.setMessageSelector("JMSPriority = 9"));
        put("Q1", marked(Original.text("urgent"), GOOD).with(fields -> fields.priority = 9));

        await().until(() -> port.getCommitted() == 1);
        site.deactivateAll();
        assertThat(site.backoutCounts("Q1")).containsExactly(1);
    }

    @Test
    @Tag("adapter")
    void alsoEachMessageOfANonAsfBatch() throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(1)");
        put("Q1", marked(WHOLE, GOOD), marked(WHOLE, GOOD), marked(WHOLE, POISON));

        site.start("port", TestBean.withoutTransaction("bean", (message, transaction) -> {
            if (message.getJMSCorrelationIDAsBytes()[0] == POISON) {
                throw new IllegalStateException("no such customer");
            }
        }), Setup.NON_ASF.values.andThen(spec -> spec.giveAll(Map.of("maximumMessages", "3", "maximumRetries", "-1"))));

        assertOnlyWholeOnes(3);
    }

    @ParameterizedTest
    @CsvSource({"BOTHRESH(3), 3, , , true", "BOTHRESH(3), 3, , 2, true", "BOTHRESH(3), 1, , , true",
        "BOTHRESH(0), 3, , , false", "BOTHRESH(3), 3, IBM, , false", "BOTHRESH(3) DEFSOPT(EXCL), 3, , , false",
        "BOTHRESH(3), 3, , 4, false", "BOTHRESH(3), 3, , 0, false"})
    void backstopsConsumerIsChosenOnlyWhereItComesFirst(String attributes, String sessions, String engine,
            String backoutThreshold, boolean chosen) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) " + attributes);

        ListenerPortMXBean port = start(spec -> {
            spec.setMaximumSessions(sessions);
            spec.setEngine(engine);
            spec.setBackoutThreshold(backoutThreshold);
        });

        assertDelivers(port, chosen ? MarkingConsumer.NAME : IBM);
        assertThat(port.getEngine()).isEqualTo(chosen || backoutThreshold != null ? "BACKSTOP" : "IBM");
    }

    @Test
    void aQueueWithoutAnIndexKeepsIbmsConsumer() throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(3)");
        site.queueManager().faults().fail(Verb.MQGET, "Q1", CMQC.MQRC_MSG_ID_ERROR);

        ListenerPortMXBean port = start(spec -> { });
        site.queueManager().faults().healAll();

        assertDelivers(port, IBM);
    }

    @Test
    void eachStartChoosesAnew() throws Exception {
        ListenerPortMXBean port = start(spec -> { });

        for (int threshold : List.of(3, 0)) {
            site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(" + threshold + ")");
            port.stop("test");
            Ports.awaitState("port", "STOPPED");
            port.start("test");

            assertDelivers(port, threshold > 0 ? MarkingConsumer.NAME : IBM);
            assertThat(port.getEngine()).isEqualTo(threshold > 0 ? "BACKSTOP" : "IBM");
        }
    }

    private ListenerPortMXBean start(Consumer<BackstopActivationSpec> values) throws Exception {
        return site.start("port", choosy, spec -> {
            spec.setMaximumSessions("5");
            spec.setMaximumRetries("-1");
            values.accept(spec);
        });
    }

    /** Returns a connection whose backout takes the message to BOTHRESH. */
    private MQQueueManager takeElsewhere(Original message) throws MQException {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(1)");
        put("Q1", message);
        MQQueueManager other = new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
        other.accessQueue("Q1", CMQC.MQOO_INPUT_SHARED).get(new MQMessage(), inSyncpoint());
        return other;
    }

    private static MQGetMessageOptions inSyncpoint() {
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = CMQC.MQGMO_SYNCPOINT;
        return options;
    }

    private void assertOnlyWholeOnes(int count) {
        await().until(() -> site.queue("BOQ").isSettledAt(count));
        assertThat(on("BOQ")).allMatch(moved -> Arrays.equals(moved.data(), WHOLE.data()));
    }

    private void assertDelivers(ListenerPortMXBean port, String consumer) throws Exception {
        long committed = port.getCommitted();
        put("Q1", marked(Original.text("order"), GOOD));

        await().until(() -> port.getCommitted() > committed);
        assertThat(port.getConsumer()).isEqualTo(consumer);
    }

    private void assertWholeMoves(Setup setup, int threshold, int messages) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(" + threshold + ")");
        Random random = new Random(threshold);
        List<Original> sent = new ArrayList<>();
        List<ByteBuffer> poison = new ArrayList<>();
        for (int number = 0; number < messages; number++) {
            Original message = random.nextBoolean() ? SenderHeader.MQHSAP.before(Original.text("order " + number))
                    : Original.rfh2(546, 1208, 1208, "<routing><branch>Zürich " + number + "</branch></routing>");
            boolean fails = random.nextBoolean();
            sent.add(marked(message, fails ? POISON : GOOD));
            if (fails) {
                poison.add(ByteBuffer.wrap(message.data()));
            }
        }
        ListenerPortMXBean port = start(setup.values);

        put("Q1", sent.toArray(Original[]::new));

        site.awaitEmpty("Q1");
        await().until(() -> site.queue("BOQ").isSettledAt(poison.size())
                && port.getCommitted() == messages - poison.size());
        assertThat(on("BOQ").stream().filter(moved -> !poison.contains(ByteBuffer.wrap(moved.data()))).count())
                .as("changed messages").isZero();
        assertThat(choosy.seen().size()).isEqualTo(messages + poison.size() * (threshold - 1));
    }

    private static Original marked(Original message, int mark) {
        return message.with(fields -> {
            fields.messageId = CMQC.MQMI_NONE;
            fields.correlationId = new byte[] {(byte) mark};
        });
    }
}
