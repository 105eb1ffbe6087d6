// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.Waits;
import jakarta.resource.ResourceException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Where several sessions need IBM's consumer, a move at BOTHRESH still keeps every header. */
@Tag("client")
class PausedConsumerTest extends MoverFixture {
    // priorities, because a publication does not keep its ids
    private static final int POISON = 3;
    private static final int GOOD = 4;
    private static final int SLOW = 5;
    private static final String FOLDER = "<routing><branch>north</branch></routing>";

    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final CompletableFuture<Void> rolledBack = new CompletableFuture<>();

    enum Source { EXCLUSIVE, UNINDEXED, DURABLE, SHARED_DURABLE }

    enum Failure { ROLLBACK, NO_TRANSACTION, TIMEOUT, SLOW_ROLLBACK }

    @AfterEach
    void endDeliveries() {
        release.complete(null);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "DURABLE"})
    void eachMovedMessageIsWhole(Source source) throws Exception {
        assertWholeMoves(source, Failure.ROLLBACK, 2, 12);
    }

    @ParameterizedTest
    @CsvSource({"EXCLUSIVE, ROLLBACK, 1", "EXCLUSIVE, NO_TRANSACTION, 3", "UNINDEXED, ROLLBACK, 2",
        "DURABLE, ROLLBACK, 1", "DURABLE, TIMEOUT, 2", "SHARED_DURABLE, ROLLBACK, 3"})
    @Tag("adapter")
    void alsoInALongRun(Source source, Failure failure, int threshold) throws Exception {
        assertWholeMoves(source, failure, threshold, 100);
    }

    /** The delivery that has timed out goes on too. */
    @ParameterizedTest
    @CsvSource({"EXCLUSIVE, TIMEOUT", "DURABLE, ROLLBACK", "DURABLE, NO_TRANSACTION"})
    @Tag("adapter")
    void aDeliveryThatHangsHoldsUpNeitherTheMoveNorTheNextMessage(Source source, Failure failure) throws Exception {
        ListenerPortMXBean port = start(source, failure, 1, "-1");
        send(source, marked(Original.text("slow"), SLOW));
        await().until(() -> port.getActiveSessions() == 1);

        send(source, marked(SenderHeader.MQHSAP.before(Original.text("order")), POISON));
        assertWholeOnBackoutQueue(1);
        send(source, marked(Original.text("next"), GOOD));

        await().until(() -> port.getCommitted() == 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "DURABLE"})
    @Tag("adapter")
    void afterAFailureThatStopsThePortTheNextStartMovesIt(Source source) throws Exception {
        ListenerPortMXBean port = start(source, Failure.ROLLBACK, 1, "0");
        send(source, marked(SenderHeader.MQHSAP.before(Original.text("order")), POISON));
        Ports.awaitState("port", "STOPPED");
        assertThat(site.depth("BOQ")).isZero();

        port.start();

        assertWholeOnBackoutQueue(1);
    }

    /** The session that has had the message still has the queue open. */
    @Test
    @Tag("adapter")
    void aStandbyDoesNotTakeAnExclusiveQueueDuringAMove() throws Exception {
        ListenerPortMXBean port = start(Source.EXCLUSIVE, Failure.SLOW_ROLLBACK, 1, "-1");
        ListenerPortMXBean standby = site.start("standby", bean, spec -> spec.setMaximumSessions("5"));
        await().until(standby::isStandby);
        pauseForAMove(Source.EXCLUSIVE);

        long tries = refusedOpens();
        await().until(() -> refusedOpens() > tries + 1);
        release.complete(null);

        assertWholeOnBackoutQueue(1);
        assertGoesOn(Source.EXCLUSIVE, port);
        assertThat(standby.isStandby()).isTrue();
        assertThat(List.of(port, standby)).allMatch(each -> each.getProblem().isEmpty());
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "DURABLE"})
    @Tag("adapter")
    void anOperatorsStopDuringThePauseLosesNoHeader(Source source) throws Exception {
        ListenerPortMXBean port = start(source, Failure.SLOW_ROLLBACK, 1, "-1");
        pauseForAMove(source);

        port.stop();
        release.complete(null);
        Ports.awaitState("port", "STOPPED");
        port.start();

        assertWholeOnBackoutQueue(1);
        assertGoesOn(source, port);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "DURABLE"})
    @Tag("adapter")
    void aRefusedMoveGoesWholeToTheDeadLetterQueue(Source source) throws Exception {
        ListenerPortMXBean port = start(source, Failure.SLOW_ROLLBACK, 1, "-1");
        pauseForAMove(source);

        site.queueManager().mqsc("ALTER QLOCAL(BOQ) PUT(DISABLED)");
        release.complete(null);

        assertWholeOn("DLQ", 1);
        assertGoesOn(source, port);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "DURABLE"})
    @Tag("adapter")
    void connectionsThatAreLostDuringThePauseLoseNoHeader(Source source) throws Exception {
        try (Wire wire = new Wire(site.queueManager().port())) {
            site.adapter().setPort(String.valueOf(wire.port()));
            ListenerPortMXBean port = start(source, Failure.SLOW_ROLLBACK, 1, "-1");
            pauseForAMove(source);

            wire.cut();
            release.complete(null);
            Ports.awaitState("port", "RECOVERING");
            site.time().skip(Duration.ofHours(1));

            assertWholeOnBackoutQueue(1);
            assertGoesOn(source, port);
        }
    }

    private void assertGoesOn(Source source, ListenerPortMXBean port) throws Exception {
        send(source, marked(Original.text("next"), GOOD));
        await().until(() -> port.getCommitted() == 1);
    }

    /** Only one consumer can have it, so the two servers change places. */
    @Test
    @Tag("adapter")
    void aPortWhoseSubscriptionIsTakenDuringAMoveWaitsForItLikeAnySecondPort() throws Exception {
        ListenerPortMXBean port = start(Source.DURABLE, Failure.SLOW_ROLLBACK, 1, "-1");
        pauseForAMove(Source.DURABLE);
        MQQueueManager other = new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
        other.accessTopic("news", "", CMQC.MQSO_RESUME | CMQC.MQSO_MANAGED, null, "JMS:QM1:shop:news");
        release.complete(null);

        assertWholeOnBackoutQueue(1);
        await().until(() -> port.getReason().contains("another consumer has the subscription"));
        other.disconnect();
    }

    /** As the other server does if it takes the subscription between the rollback and the move. */
    @Test
    @Tag("adapter")
    void aServerThatHasNeverSubscribedMovesWhatWaitsAtTheThreshold() throws Exception {
        start(Source.DURABLE, Failure.ROLLBACK, 1, "0");
        send(Source.DURABLE, marked(SenderHeader.MQHSAP.before(Original.text("order")), POISON));
        Ports.awaitState("port", "STOPPED");
        site.deactivateAll();

        site.subscribe("successor", bean, "news", Site.durable("shop", "news", spec -> spec.setMaximumSessions("5")));

        assertWholeOnBackoutQueue(1);
    }

    private void pauseForAMove(Source source) throws Exception {
        send(source, marked(SenderHeader.MQHSAP.before(Original.text("order")), POISON));
        Waits.join(rolledBack);
    }

    private long refusedOpens() {
        return site.calls(Verb.MQOPEN).stream().filter(call -> call.reason() == CMQC.MQRC_OBJECT_IN_USE).count();
    }

    private void assertWholeMoves(Source source, Failure failure, int threshold, int count) throws Exception {
        release.complete(null);
        ListenerPortMXBean port = start(source, failure, threshold, "-1");
        Random random = new Random(threshold);
        List<Original> messages = new ArrayList<>();
        int poison = 0;
        for (int number = 0; number < count; number++) {
            boolean fails = random.nextBoolean();
            poison += fails ? 1 : 0;
            messages.add(marked(random.nextBoolean() ? SenderHeader.MQHSAP.before(Original.text("order"))
                    : Original.rfh2(546, 1208, 1208, FOLDER), fails ? POISON : GOOD));
        }

        try (AdapterLog log = new AdapterLog()) {
            send(source, messages.toArray(Original[]::new));

            assertWholeOnBackoutQueue(poison);
            int good = count - poison;
            await().until(() -> port.getCommitted() == good);
            assertThat(port.getRolledBack()).isEqualTo((long) poison * threshold);
            assertThat(log.lines()).as("reconnections").noneMatch(line -> line.startsWith("BSTP0013W"));
        }
        assertThat(port.getConsumer()).isEqualTo("IBM's connection consumer");
    }

    private void assertWholeOnBackoutQueue(int count) {
        assertWholeOn("BOQ", count);
    }

    private void assertWholeOn(String queue, int count) {
        await().until(() -> site.queue(queue).isSettledAt(count));
        assertThat(on(queue)).map(moved -> new String(moved.data(), StandardCharsets.ISO_8859_1))
                .allMatch(data -> data.contains("SAPH") || data.contains(FOLDER));
    }

    private ListenerPortMXBean start(Source source, Failure failure, int threshold, String maximumRetries)
            throws ResourceException {
        site.queueManager().mqsc(NEWS + """
                ALTER QMODEL(SYSTEM.DURABLE.MODEL.QUEUE) BOTHRESH(%1$d) BOQNAME(BOQ)
                ALTER QLOCAL(Q1) BOTHRESH(%1$d) DEFSOPT(%2$s)
                """.formatted(threshold, source == Source.EXCLUSIVE ? "EXCL" : "SHARED"));
        if (source == Source.UNINDEXED) { // the answer to the port's probe
            site.queueManager().faults().fail(Verb.MQGET, "Q1", CMQC.MQRC_MSG_ID_ERROR);
        }
        Consumer<BackstopActivationSpec> values = spec -> {
            spec.setMaximumSessions("5");
            spec.setMaximumRetries(maximumRetries);
            spec.setRecoveryInterval("3600"); // no pause may need a recovery that waits
        };
        ListenerPortMXBean port = site.start("port", failing(failure), isTopic(source)
                ? Site.subscription("news", Site.durable(source == Source.DURABLE ? "shop" : "", "news", values))
                : values);
        site.queueManager().faults().healAll();
        return port;
    }

    private TestBean failing(Failure failure) {
        TestBean.Handler handler = (message, transaction) -> {
            if (message.getJMSPriority() == SLOW) {
                Waits.join(release);
            } else if (message.getJMSPriority() == POISON && failure == Failure.TIMEOUT) {
                transaction.timeOut();
                Waits.join(release);
            } else if (message.getJMSPriority() == POISON && failure == Failure.SLOW_ROLLBACK) {
                transaction.setRollbackOnly();
                transaction.whenOver(committed -> {
                    rolledBack.complete(null);
                    Waits.join(release);
                });
            } else if (message.getJMSPriority() == POISON) {
                throw new IllegalStateException("no such customer");
            }
        };
        return failure == Failure.NO_TRANSACTION ? TestBean.withoutTransaction("bean", handler)
                : TestBean.transacted("bean", handler);
    }

    private void send(Source source, Original... messages) throws Exception {
        put(isTopic(source) ? "NEWS" : "Q1", messages);
    }

    private static boolean isTopic(Source source) {
        return source == Source.DURABLE || source == Source.SHARED_DURABLE;
    }

    private static Original marked(Original message, int priority) {
        return message.with(fields -> {
            fields.messageId = CMQC.MQMI_NONE;
            fields.priority = priority;
        });
    }
}
