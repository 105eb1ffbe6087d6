// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.dlq.Reasons;
import io.github.backstop.dlq.move.MoveResult;
import io.github.backstop.dlq.move.Mover;
import io.github.backstop.dlq.move.QueueCursor;
import io.github.backstop.dlq.move.Target;
import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Tries the mover, which ports and operator actions share. */
final class MoveProbes {

    private interface Move {
        MoveResult with(Mover mover) throws MQException;
    }

    private MoveProbes() { }

    static String keepsContext(Scratch scratch) throws MQException, IOException, ProbeFailure {
        scratch.messages().put(scratch.input(), ScratchMessages.POISON);
        List<String> before = contexts(scratch, scratch.input());
        move(scratch, scratch.backout());
        List<String> after = contexts(scratch, scratch.backout());
        ProbeFailure.unless(scratch.available().isEmpty(), "the moved message is still on " + scratch.input());
        ProbeFailure.unless(after.equals(before), "the message did not arrive with its id, user, application and "
                + "put time");
        return "a moved message keeps its id and context";
    }

    static String isAtomic(Scratch scratch) throws MQException, IOException, ProbeFailure {
        scratch.messages().put(scratch.input(), ScratchMessages.POISON);
        attempt(scratch, mover -> mover.move((message, output) -> {
            output.put(Target.local(scratch.backout()), message, true);
            return CMQC.MQRC_BACKED_OUT;
        }));
        int left = scratch.available().size();
        int arrived = scratch.messages().browse(scratch.backout()).size();
        ProbeFailure.unless(left == 1 && arrived == 0, "a move that was backed out left " + left + " messages on "
                + scratch.input() + " and " + arrived + " on " + scratch.backout());
        return "a move that is backed out neither loses nor doubles the message";
    }

    static String resetsCount(Scratch scratch) throws MQException, IOException, ProbeFailure {
        scratch.messages().put(scratch.input(), ScratchMessages.POISON);
        scratch.messages().backOut(scratch.input());
        move(scratch, scratch.input());
        List<Integer> counts = scratch.available();
        ProbeFailure.unless(counts.equals(List.of(0)), "after it was put back, the backout counts were " + counts);
        return "a message that is put back starts with backout count 0";
    }

    private static List<String> contexts(Scratch scratch, String queue) throws MQException {
        return scratch.messages().browse(queue).stream().map(message -> String.join(" ",
                HexFormat.of().formatHex(message.messageId), message.userId, message.putApplicationName,
                String.valueOf(message.putDateTime == null ? null : message.putDateTime.toInstant()))).toList();
    }

    private static void move(Scratch scratch, String target) throws MQException, ProbeFailure {
        MoveResult result = attempt(scratch, mover -> mover.moveTo(Target.local(target), true));
        ProbeFailure.unless(result instanceof MoveResult.Moved, result instanceof MoveResult.Refused refused
                ? "the put was refused: " + Reasons.describe(refused.reason()) : "the message was not found");
    }

    /** Under another application name, so that a new context cannot pass for the old one. */
    private static MoveResult attempt(Scratch scratch, Move move) throws MQException {
        Map<String, String> properties = new HashMap<>(scratch.properties());
        properties.put("applicationName", "backstop doctor mover");
        MQQueueManager manager = new MqConnector(properties).baseConnection(scratch.queueManagerId());
        try (QueueCursor cursor = QueueCursor.open(manager, scratch.input(), QueueCursor.INPUT);
                Mover mover = new Mover(manager, cursor)) {
            byte[] id = scratch.messages().browse(scratch.input()).stream().map(message -> message.messageId)
                    .findFirst().orElse(null);
            return id == null || cursor.next(id, 0, 0).isEmpty() ? new MoveResult.Gone() : move.with(mover);
        } finally {
            manager.disconnect();
        }
    }
}
