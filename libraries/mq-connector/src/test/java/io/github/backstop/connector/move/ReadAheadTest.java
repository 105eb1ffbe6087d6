// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadAheadTest {
    private static final int[] LENGTHS = {4, 4095, 4096, 4097, 6124, 16_383, 16_384, 16_385, 70_000};

    @RegisterExtension
    final Backlog backlog = new Backlog();

    private List<MessageName> names(OperatorQueue queue) throws MQException {
        List<MessageName> names = new ArrayList<>();
        while (queue.next(OperatorQueue.HEAD, 0).isPresent()) {
            names.add(queue.currentName());
        }
        return names;
    }

    @Test
    void aLongPassCostsAFractionOfARoundTripForEachMessage() throws Exception {
        backlog.fill(400);
        try (OperatorQueue queue = backlog.open("FROM")) {
            long before = backlog.network.roundTrips();
            assertThat(names(queue)).hasSize(400).doesNotHaveDuplicates();
            assertThat(backlog.network.roundTrips() - before).isLessThan(60);
        }
    }

    /** SHARECNV(0) and DEFREADA(DISABLED) switch reading ahead off. */
    @ParameterizedTest
    @ValueSource(strings = {"QLOCAL(FROM) DEFREADA(NO)", "QLOCAL(FROM) DEFREADA(DISABLED)",
        "CHANNEL(OPERATOR) CHLTYPE(SVRCONN) SHARECNV(0)"})
    void eachMessageLooksAsItDoesToAPlainCursor(String setting) throws Exception {
        backlog.queueManager.mqsc("ALTER " + setting);
        backlog.fill(3 * LENGTHS.length, CMQC.MQPER_PERSISTENT, number -> LENGTHS[number % LENGTHS.length]);
        try (OperatorQueue queue = backlog.open("FROM.ALIAS");
                QueueCursor plain = QueueCursor.open(backlog.operator(), "FROM", QueueCursor.BROWSE)) {
            for (int number = 0; number < 3 * LENGTHS.length; number++) {
                MQMessage expected = plain.next(null, OperatorQueue.HEAD, 0).orElseThrow();
                MQMessage start = queue.next(OperatorQueue.HEAD, 0).orElseThrow();

                assertThat(queue.currentName()).isEqualTo(plain.currentName());
                assertThat(MessageCopies.data(queue.reread(QueueCursor.WHOLE).orElseThrow()))
                        .isEqualTo(Backlog.body(number, LENGTHS[number % LENGTHS.length]));
                assertThat(MessageCopies.data(start)).isEqualTo(MessageCopies.data(expected));
                assertThat(start.getTotalMessageLength()).isEqualTo(expected.getTotalMessageLength());
                assertThat(start.userId).isEqualTo(expected.userId);
            }
            assertThat(queue.next(OperatorQueue.HEAD, 0)).isEmpty();
        }
    }

    @Test
    void aPassThatHasReachedTheEndSeesArrivalsAndCanBeginAgain() throws Exception {
        backlog.fill(20);
        try (OperatorQueue queue = backlog.open("FROM")) {
            assertThat(names(queue)).hasSize(20);
            assertThat(queue.next(4, 20)).isEmpty();
            backlog.fill(2);
            assertThat(queue.next(4, 30_000).map(MessageCopies::data).map(Backlog::number)).contains(20);
            assertThat(queue.next(4, 0).map(MessageCopies::data).map(Backlog::number)).contains(21);
            assertThat(queue.next(4, 0)).isEmpty();
            backlog.fill(1);
            assertThat(queue.next(4, 0).map(MessageCopies::data).map(Backlog::number)).contains(22);
            queue.rewind();
            assertThat(names(queue)).hasSize(23).doesNotHaveDuplicates();
        }
    }

    @Test
    void aSearchInTheMiddleOfAPassAsksTheQueueAndThePassGoesOnFromThere() throws Exception {
        backlog.fill(30);
        try (OperatorQueue queue = backlog.open("FROM"); OperatorQueue second = backlog.open("FROM")) {
            List<MessageName> names = names(second);
            for (int i = 0; i < 12; i++) {
                queue.next(4, 0);
            }
            second.findNext(names.get(15)).orElseThrow();
            second.delete();

            assertThat(queue.findNext(names.get(15))).isEmpty();
            assertThat(queue.findNext(names.get(20))).isPresent();
            assertThat(names(queue)).isEqualTo(names.subList(21, 30));
        }
    }

    @Test
    void aSeriesOfNamesIsFoundInAFewRoundTripsAlsoWithGapsAndOutOfOrder() throws Exception {
        backlog.fill(600);
        try (OperatorQueue queue = backlog.open("FROM")) {
            List<MessageName> names = names(queue);
            queue.findNext(names.get(300)).orElseThrow();
            queue.delete();
            long before = backlog.network.roundTrips();
            for (int i = 0; i < 600; i += 2) {
                int number = i ^ 2;
                Optional<Integer> found = queue.locate(names.get(number)).map(MessageCopies::data).map(Backlog::number);
                assertThat(found).isEqualTo(Optional.of(number).filter(any -> number != 300));
            }
            assertThat(backlog.network.roundTrips() - before).isLessThan(90);
        }
    }

    @Test
    void aFewNamesAtTheEndOfADeepQueueDoNotCauseAllOfItToBeRead() throws Exception {
        backlog.fill(400, CMQC.MQPER_PERSISTENT, any -> 15_000);
        try (OperatorQueue queue = backlog.open("FROM")) {
            List<MessageName> names = names(queue);
            long before = backlog.network.roundTrips();
            for (MessageName name : names.subList(388, 400)) {
                assertThat(queue.locate(name)).isPresent();
            }
            assertThat(backlog.network.roundTrips() - before).isLessThan(50);
        }
    }

    @Test
    void theIdsOfLongMessagesCostNoRoundTripEach() throws Exception {
        backlog.fill(100, CMQC.MQPER_PERSISTENT, any -> 20_000);
        try (OperatorQueue queue = backlog.open("FROM")) {
            List<String> expected = names(queue).stream().map(MessageName::messageId).toList();
            long before = backlog.network.roundTrips();
            assertThat(queue.messageIds(1000)).isEqualTo(expected);
            assertThat(backlog.network.roundTrips() - before).isLessThan(15);
            assertThat(queue.messageIds(3)).isEqualTo(expected.subList(0, 3));
        }
    }
}
