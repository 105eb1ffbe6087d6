// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import static io.github.backstop.connector.move.Backlog.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.qmgr.record.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BatchMoveTest {
    @RegisterExtension
    final Backlog backlog = new Backlog();
    private final List<MoveResult> results = new ArrayList<>();
    private final List<Integer> units = new ArrayList<>();
    private List<String> portInputs = List.of();
    private IntConsumer beforePut = number -> { };

    /** Moves all messages to TO, up to the first refusal. */
    private void moveAll(String source) throws MQException {
        try (OperatorQueue queue = backlog.open(source)) {
            moveAll(queue, plan(queue));
        }
    }

    private List<Move> plan(OperatorQueue queue) throws MQException {
        List<Move> moves = new ArrayList<>();
        while (queue.next(0, 0).isPresent()) {
            int number = moves.size();
            moves.add(new Move(queue.seen(), Optional.of(Target.local("TO")), true, copy -> beforePut.accept(number)));
        }
        return moves;
    }

    private void moveAll(OperatorQueue queue, List<Move> moves) throws MQException {
        while (results.size() < moves.size() && results.stream().noneMatch(MoveResult.Refused.class::isInstance)) {
            List<MoveResult> unit = queue.moveFirst(moves.subList(results.size(), moves.size()), () -> portInputs);
            units.add(unit.size());
            results.addAll(unit);
        }
    }

    @Test
    void messagesKeepTheirOrderAndContextAndCostLittleMoreThanTheirGet() throws Exception {
        backlog.fill(301);
        backlog.operator();
        long before = backlog.network.roundTrips();

        moveAll("FROM.ALIAS");

        assertThat(backlog.network.roundTrips() - before).isLessThan(400);
        assertThat(units).containsExactly(1, 50, 50, 50, 50, 50, 50);
        assertThat(backlog.numbersOn("TO")).isEqualTo(range(0, 301));
        assertThat(backlog.on("TO")).allSatisfy(message -> {
            int number = Backlog.number(message.data());
            assertThat(message.data()).isEqualTo(Backlog.body(number, 2048));
            assertThat(message.descriptor().userIdentifier().strip()).isEqualTo("user" + number);
        });
        assertThat(backlog.on("FROM")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"QLOCAL(FROM) DEFREADA(DISABLED)", "CHANNEL(OPERATOR) CHLTYPE(SVRCONN) SHARECNV(0)"})
    void batchesNeedNoReadingAhead(String setting) throws Exception {
        backlog.queueManager.mqsc("ALTER " + setting);
        backlog.fill(20);
        moveAll("FROM");
        assertThat(units).containsExactly(1, 19);
        assertThat(backlog.numbersOn("TO")).isEqualTo(range(0, 20));
    }

    @Test
    void aBatchHasAtMostFourMegabytes() throws Exception {
        backlog.fill(9, CMQC.MQPER_PERSISTENT, any -> 1 << 20);
        moveAll("FROM");
        assertThat(units).containsExactly(1, 4, 4);
        assertThat(backlog.on("TO").get(8).data()).isEqualTo(Backlog.body(8, 1 << 20));
    }

    @ParameterizedTest
    @CsvSource({"BOTHRESH(3), FROM, , 1", "BOQNAME(TO), FROM, , 1", "BOTHRESH(3), FROM.ALIAS, , 1",
        "BOTHRESH(0), FROM, FROM, 1", "BOTHRESH(0), FROM, FROM.ALIAS, 1", "BOTHRESH(0), FROM.ALIAS, FROM, 1",
        "BOTHRESH(0), FROM, TO, 9", "BOTHRESH(0), FROM, ELSEWHERE, 9"})
    void messagesGoAloneIfARaisedCountCouldMoveThemOrStopAPort(String rule, String source, String portInput,
            int largest) throws Exception {
        backlog.queueManager.mqsc("ALTER QLOCAL(FROM) " + rule);
        portInputs = portInput == null ? List.of() : List.of(portInput);
        backlog.fill(10);
        moveAll(source);
        assertThat(units.stream().mapToInt(size -> size).max()).hasValue(largest);
        assertThat(backlog.numbersOn("TO")).isEqualTo(range(0, 10));
    }

    @Test
    void messagesGoAloneWhileAnotherConsumerHasTheQueueOpen() throws Exception {
        backlog.fill(10);
        backlog.other().accessQueue("FROM", CMQC.MQOO_INPUT_SHARED);
        moveAll("FROM");
        assertThat(units).hasSize(10);
    }

    @Test
    void twoMoversOfTheSameMessagesMoveEachOnce() throws Exception {
        backlog.fill(200);
        try (OperatorQueue one = backlog.open("FROM");
                OperatorQueue other = new OperatorQueue(backlog.other(), "FROM", QueueCursor.INPUT)) {
            List<Move> ownMoves = plan(one);
            List<Move> moves = plan(other);
            List<MoveResult> othersResults = new ArrayList<>();
            FutureTask<Void> second = new FutureTask<>(() -> {
                while (othersResults.size() < moves.size()) {
                    othersResults.addAll(other.moveFirst(moves.subList(othersResults.size(), moves.size()), List::of));
                }
                return null;
            });
            new Thread(second).start();

            moveAll(one, ownMoves);
            second.get();

            results.addAll(othersResults);
        }
        assertThat(results).filteredOn(MoveResult.Moved.class::isInstance).hasSize(200);
        assertThat(backlog.numbersOn("TO")).containsExactlyInAnyOrderElementsOf(range(0, 200));
        assertThat(backlog.on("FROM")).isEmpty();
    }

    @Test
    void aMessageThatHasBeenBackedOutGoesAlone() throws Exception {
        backlog.fill(20);
        MQMessage failed = new MQMessage();
        failed.messageId = backlog.on("FROM").get(10).descriptor().messageId();
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = CMQC.MQGMO_SYNCPOINT;
        var consumer = backlog.other().accessQueue("FROM", CMQC.MQOO_INPUT_SHARED);
        consumer.get(failed, options);
        backlog.other().backout();
        consumer.close();

        moveAll("FROM");

        assertThat(units).containsExactly(1, 9, 1, 9);
    }

    @Test
    void messagesGoAloneIfTheirQueueCannotBeAsked() throws Exception {
        backlog.fill(10);
        backlog.queueManager.faults().fail(Verb.MQINQ, "FROM", CMQC.MQRC_NOT_AUTHORIZED);
        moveAll("FROM");
        assertThat(units).hasSize(10);
    }

    @ParameterizedTest
    @CsvSource({"MAXDEPTH(20), 2053", "MAXMSGL(3000), 2030"})
    void aRefusalThatTheTargetForetellsRaisesOnlyOneCount(String limit, int reason) throws Exception {
        backlog.queueManager.mqsc("ALTER QLOCAL(TO) " + limit);
        backlog.fill(40, CMQC.MQPER_PERSISTENT, number -> number == 20 ? 4000 : 100);

        moveAll("FROM");

        assertThat(results).hasSize(21).last().isEqualTo(new MoveResult.Refused(reason));
        assertThat(backlog.numbersOn("TO")).isEqualTo(range(0, 20));
        assertThat(backlog.backedOut()).containsExactly(20);
    }

    /** The commit alone would succeed without a non-persistent message. */
    @ParameterizedTest
    @ValueSource(ints = {CMQC.MQPER_PERSISTENT, CMQC.MQPER_NOT_PERSISTENT})
    void anUnforeseenRefusalLosesNothingAndIsFoundByRepeatingTheBatch(int persistence) throws Exception {
        backlog.queueManager.mqsc("ALTER QLOCAL(TO) MAXDEPTH(20)");
        backlog.queueManager.faults().fail(Verb.MQINQ, "TO", CMQC.MQRC_NOT_AUTHORIZED);
        backlog.fill(30, persistence, any -> 100);

        moveAll("FROM");

        assertThat(results).hasSize(21).last().isEqualTo(new MoveResult.Refused(CMQC.MQRC_Q_FULL));
        assertThat(backlog.numbersOn("TO")).isEqualTo(range(0, 20));
        assertThat(backlog.numbersOn("FROM")).isEqualTo(range(20, 30));
        assertThat(backlog.on("FROM").stream().map(message -> message.descriptor().backoutCount()))
                .startsWith(2, 1).endsWith(1);
    }

    @Test
    void aQueueManagerThatAllowsOnlySmallUnitsOfWorkStillGetsAll() throws Exception {
        backlog.fill(30);
        backlog.queueManager.mqsc("ALTER QMGR MAXUMSGS(9)");
        moveAll("FROM");
        assertThat(results).containsOnly(new MoveResult.Moved());
        assertThat(backlog.numbersOn("TO")).isEqualTo(range(0, 30));
    }

    @Test
    void aMessageThatHasGoneIsNotReplacedByItsTwin() throws Exception {
        backlog.fill(20);
        try (OperatorQueue queue = backlog.open("FROM")) {
            List<Move> moves = plan(queue);
            MQMessage taken = new MQMessage();
            taken.messageId = moves.get(12).message().start().messageId;
            var consumer = backlog.other().accessQueue("FROM", CMQC.MQOO_INPUT_SHARED);
            consumer.get(taken);
            consumer.close();
            moves.remove(13);
            moveAll(queue, moves);
        }
        assertThat(units).containsExactly(1, 18);
        assertThat(results.get(12)).isEqualTo(new MoveResult.Gone());
        assertThat(backlog.numbersOn("FROM")).containsExactly(13);
    }

    @Test
    void anErrorInTheMiddleOfABatchIsBackedOutBeforeADisconnectCouldCommitIt() throws Exception {
        backlog.fill(20);
        beforePut = number -> assertThat(number).isLessThan(10);

        assertThatThrownBy(() -> moveAll("FROM")).isInstanceOf(AssertionError.class);
        backlog.operator().commit();

        assertThat(backlog.numbersOn("TO")).containsExactly(0);
        assertThat(backlog.numbersOn("FROM")).isEqualTo(range(1, 20));
    }

    @Test
    void aBrokenConnectionIsNoRefusalAndLeavesTheBatchWhereItWas() throws Exception {
        backlog.fill(20);
        beforePut = number -> {
            if (number == 10) {
                backlog.network.cut();
            }
        };

        assertThatThrownBy(() -> moveAll("FROM")).isInstanceOf(MQException.class);

        await().until(() -> backlog.queueManager.queue("FROM").isSettledAt(19));
        assertThat(results).hasSize(1);
        assertThat(backlog.numbersOn("FROM")).isEqualTo(range(1, 20));
    }
}
