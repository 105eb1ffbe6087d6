// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.constants.CMQC;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One message can replace another anywhere on a queue, and leave its depth as it was. */
@Tag("console")
class IndexAgreementTest extends Incident {
    private final List<MQMessage> present = new ArrayList<>();

    @Test
    void aResendOfAllTakesAnUrgentMessageThatHasReplacedAnother() throws Exception {
        stoppedPort("ORDERS");
        put("BOQ", 4);
        MQMessage urgent = put("BOQ", 7);
        put("BOQ", 4);
        settle();
        take("BOQ", urgent);
        put("BOQ", 7);

        JobStatus job = run(resendTo("LP.ORDERS", EVERYTHING));

        assertThat(job.done()).isEqualTo(3);
        assertThat(depth("BOQ")).isZero();
    }

    @ParameterizedTest
    @Tag("console")
    @CsvSource({"PRIORITY, 110", "FIFO, 110"})
    void aDeepListFollowsRandomReplacements(String sequence, int depth) throws Exception {
        theListFollowsRandomReplacements(sequence, depth);
    }

    @ParameterizedTest
    @CsvSource({"PRIORITY, 12", "FIFO, 12"})
    void theListFollowsRandomReplacements(String sequence, int depth) throws Exception {
        queueManager.mqsc("ALTER QLOCAL(BOQ) MSGDLVSQ(" + sequence + ")");
        stoppedPort("ORDERS");
        Random random = new Random(1);
        for (int i = 0; i < depth; i++) {
            put("BOQ", random.nextInt(10));
        }
        settle();
        for (int round = 0; round < 40; round++) {
            for (int left = random.nextInt(3); left >= 0; left--) {
                take("BOQ", present.get(random.nextInt(present.size())));
                put("BOQ", random.nextInt(10));
            }
            advance(Duration.ofSeconds(random.nextInt(3)));
            assertListed(list(MessageQuery.ALL));
        }
    }

    @Test
    void aPageShowsReplacementsOnSeveralQueuesThatTheWatchFindsUnchanged() throws Exception {
        List<String> queues = List.of("BOQ", "SHARED", "DLQ");
        List<MQMessage> leaving = new ArrayList<>();
        for (String queue : queues) {
            put(queue, 9);
            leaving.add(put(queue, 4));
        }
        stoppedPort("ORDERS");
        stoppedPort("REFUNDS");
        IndexCallsTest.poll("ORDERS");
        IndexCallsTest.poll("REFUNDS");
        settle();
        page(Duration.ofSeconds(3));
        for (int i = 0; i < queues.size(); i++) {
            take(queues.get(i), leaving.get(i));
            put(queues.get(i), 4);
        }

        assertListed(page(Duration.ofSeconds(11)));
    }

    @Test
    void aSearchFindsAMessageThatARollbackHasReturnedToTheMiddleOfADeepQueue() throws Exception {
        MQMessage returned = rollBackWhileAnotherLeaves(120);

        assertThat(list(MessageQuery.ALL.withContent("", "4711", ""))).extracting(FailedMessage::messageId)
                .containsExactly(id(returned));
        assertListed(list(MessageQuery.ALL));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "97, 0", "120, 123"})
    void soDoesAListAtOnceOrAfterASecondForEachMessage(int ahead, int seconds) throws Exception {
        rollBackWhileAnotherLeaves(ahead);
        advance(Duration.ofSeconds(seconds));

        assertListed(list(MessageQuery.ALL));
    }

    private MQMessage rollBackWhileAnotherLeaves(int ahead) throws Exception {
        stoppedPort("ORDERS");
        for (int i = 0; i < ahead; i++) {
            put("BOQ", 4);
        }
        MQMessage returning = Sender.text("order 4711");
        returning.priority = 4;
        sender.put("BOQ", returning);
        MQMessage leaving = put("BOQ", 4);
        put("BOQ", 4);
        try (Sender other = new Sender(queueManager.port())) {
            get(other, "BOQ", returning, CMQC.MQGMO_SYNCPOINT);
            settle();
            other.connection().backout();
        }
        take("BOQ", leaving);
        present.add(returning);
        return returning;
    }

    @Test
    void aLookAtADeepUnchangedQueueCostsAFewCallsForEachPriority() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", 600, i -> order(i % 10));
        settle();

        long before = network.roundTrips();
        assertThat(list(MessageQuery.ALL)).isNotEmpty();

        assertThat(network.roundTrips() - before).isLessThan(80);
    }

    /** The first read is repeated once, for causes that the journal may have got meanwhile. */
    private void settle() {
        list(MessageQuery.ALL);
        advance(Duration.ofSeconds(4));
        list(MessageQuery.ALL);
    }

    /** Asks for no refresh. */
    private List<FailedMessage> page(Duration later) {
        advance(later);
        return await().until(() -> messages.page(MessageQuery.ALL, "", FailedMessages.MAX_PAGE_SIZE, OPERATOR),
                page -> !page.freshness().indexing()).messages();
    }

    private void assertListed(List<FailedMessage> rows) {
        assertThat(rows).extracting(FailedMessage::messageId)
                .containsExactlyInAnyOrderElementsOf(present.stream().map(IndexAgreementTest::id).toList());
    }

    private static String id(MQMessage message) {
        return "ID:" + HexFormat.of().formatHex(message.messageId);
    }

    private static MQMessage order(int priority) {
        MQMessage message = Sender.jms("ORDERS", "", "order");
        message.priority = priority;
        return message;
    }

    private MQMessage put(String queue, int priority) throws MQException {
        MQMessage message = order(priority);
        sender.put(queue, message);
        present.add(message);
        return message;
    }

    private void take(String queue, MQMessage message) throws MQException {
        get(sender, queue, message, CMQC.MQGMO_NO_SYNCPOINT);
        present.remove(message);
    }

    private static void get(Sender program, String queue, MQMessage message, int syncpoint) throws MQException {
        MQQueue opened = program.connection().accessQueue(queue, CMQC.MQOO_INPUT_SHARED);
        MQMessage wanted = new MQMessage();
        wanted.messageId = message.messageId;
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = syncpoint;
        opened.get(wanted, options);
        opened.close();
    }
}
