// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.connector.move.Move;
import io.github.backstop.connector.move.MoveResult;
import io.github.backstop.connector.move.OperatorQueue;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.connector.move.Target;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads a backout queue ahead, and moves its messages in a batch. */
final class BatchScenarios {
    private static final int MESSAGES = 24;
    /** Around the lengths at which a browse cuts a message. */
    private static final int[] LENGTHS = {100, 6000, 16_384, 20_000};
    private static final int REFUSED = 12;

    private BatchScenarios() { }

    static String readAhead(Scratch scratch) throws MQException, IOException, ProbeFailure {
        fill(scratch);
        try (OperatorQueue queue = new OperatorQueue(scratch.manager(), scratch.backout(), QueueCursor.BROWSE);
                QueueCursor plain = QueueCursor.open(scratch.manager(), scratch.backout(), QueueCursor.BROWSE)) {
            List<String> ids = new ArrayList<>();
            for (int number = 1; number <= MESSAGES; number++) {
                Optional<byte[]> expected = plain.next(null, QueueCursor.WHOLE, 0).map(MessageCopies::data);
                ProbeFailure.unless(expected.isPresent() && queue.next(OperatorQueue.HEAD, 0).isPresent()
                        && queue.currentName().equals(plain.currentName()),
                        "message " + number + " was missing, or had another token or length");
                ProbeFailure.unless(Arrays.equals(expected.orElseThrow(), queue.reread(QueueCursor.WHOLE)
                        .map(MessageCopies::data).orElse(null)), "message " + number + " had other data");
                ids.add(plain.currentName().messageId());
            }
            ProbeFailure.unless(queue.next(0, 100).isEmpty(), "a message was shown twice");
            scratch.messages().put(scratch.backout(), ScratchMessages.GOOD);
            ProbeFailure.unless(queue.next(0, (int) scratch.timeout().toMillis()).isPresent(),
                    "a message that arrived at the end was not shown");
            ProbeFailure.unless(queue.messageIds(MESSAGES).equals(ids), "a browse without data showed other ids");
        }
        return "it shows the same messages as a plain browse, and those that arrive";
    }

    static String batch(Scratch scratch) throws MQException, IOException, ProbeFailure {
        List<MQMessage> sent = fill(scratch);
        List<List<MoveResult>> units = move(scratch, copy -> { });
        ProbeFailure.unless(units.size() == 2, MESSAGES + " messages needed " + units.size() + " units of work");
        ProbeFailure.unless(traits(scratch.messages().browse(scratch.input())).equals(traits(sent)),
                "the messages lost their order, their length or their context");
        return "messages that share a unit of work keep their order and their context";
    }

    /** A commit succeeds without a non-persistent message, so only MQSTAT keeps it from being lost. */
    static String refusal(Scratch scratch) throws MQException, IOException, ProbeFailure {
        List<MQMessage> sent = fill(scratch);
        move(scratch, copy -> {
            copy.persistence = CMQC.MQPER_NOT_PERSISTENT;
            copy.expiry = 0; // which every queue manager refuses
        });
        ProbeFailure.unless(traits(scratch.messages().browse(scratch.backout()))
                .equals(traits(sent.subList(REFUSED, MESSAGES))), "the refused message, or one behind it, has left");
        ProbeFailure.unless(traits(scratch.messages().browse(scratch.input())).equals(traits(sent.subList(0, REFUSED))),
                "the messages before the refused one did not arrive once each");
        return "a failed asynchronous put is noticed, and its message stays";
    }

    private static List<MQMessage> fill(Scratch scratch) throws MQException, IOException {
        for (int i = 0; i < MESSAGES; i++) {
            scratch.messages().put(scratch.backout(), "x".repeat(LENGTHS[i % LENGTHS.length]));
        }
        return scratch.messages().browse(scratch.backout());
    }

    /** Moves the suite's messages to the input queue, up to a refusal. Returns the results of each unit of work. */
    private static List<List<MoveResult>> move(Scratch scratch, Consumer<MQMessage> changeOfOne) throws MQException {
        List<List<MoveResult>> units = new ArrayList<>();
        try (OperatorQueue queue = new OperatorQueue(scratch.manager(), scratch.backout(), QueueCursor.INPUT)) {
            List<Move> moves = new ArrayList<>();
            for (Optional<MQMessage> next = queue.next(0, 0); next.isPresent(); next = queue.next(0, 0)) {
                if (Arrays.equals(next.get().correlationId, ScratchMessages.tagged().correlationId)) {
                    moves.add(new Move(queue.seen(), Optional.of(Target.local(scratch.input())), true,
                            moves.size() == REFUSED ? changeOfOne : copy -> { }));
                }
            }
            while (!moves.isEmpty()) {
                List<MoveResult> unit = queue.moveFirst(moves, List::of);
                units.add(unit);
                moves.subList(0, unit.get(0) instanceof MoveResult.Refused ? moves.size() : unit.size()).clear();
            }
        }
        return units;
    }

    private static List<String> traits(List<MQMessage> messages) {
        return messages.stream().map(message -> ScratchMessages.jmsId(message) + ' ' + message.getTotalMessageLength()
                + ' ' + message.putDateTime.toInstant()).toList();
    }
}
