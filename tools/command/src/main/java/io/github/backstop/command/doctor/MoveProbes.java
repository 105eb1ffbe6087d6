// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.connector.move.MoveResult;
import io.github.backstop.connector.move.Mover;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.connector.move.Target;
import io.github.backstop.dlq.Reasons;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.ra.requeue.MessageTraits;
import io.github.backstop.ra.requeue.QueueInquiry;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
        attempt(scratch, scratch.input(), mover -> mover.move((message, output) -> {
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

    /** The port recognises a message that IBM's client has moved by its id and its fingerprint. */
    static String fetchBack(Scratch scratch) throws MQException, IOException, JMSException, ProbeFailure {
        ScratchMessages messages = scratch.messages();
        byte[] id = messages.put(scratch.input(), ScratchMessages.GOOD).messageId;
        Fingerprint before = fingerprint(scratch, scratch.input(), id);
        for (int left = QueueAttributes.read(scratch.manager(), scratch.input()).threshold(); left > 0; left--) {
            messages.backOut(scratch.input());
        }
        try (XAConnection connection = scratch.connector().xaConnection(scratch.queueManagerId())) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            connection.start();
            ProbeFailure.unless(session.createConsumer(session.createQueue(scratch.input()), ScratchMessages.SELECTOR)
                    .receiveNoWait() == null, "IBM's client delivered a message that had reached BOTHRESH");
            session.commit();
        }
        ProbeFailure.unless(fingerprint(scratch, scratch.backout(), id).matches(before),
                "the message on " + scratch.backout() + " cannot be recognised by its content and put time");
        Target home = new Target(scratch.input(), QueueInquiry.queueManagerName(scratch.manager()), Optional.empty());
        requireMoved(attempt(scratch, scratch.backout(), mover -> mover.moveTo(home, true)));
        List<Integer> counts = scratch.available();
        ProbeFailure.unless(counts.equals(List.of(0)), "after it was fetched back, the backout counts were " + counts);
        return "a message that IBM's client has moved at BOTHRESH is recognised and fetched back";
    }

    private static Fingerprint fingerprint(Scratch scratch, String queue, byte[] id) throws MQException, ProbeFailure {
        try (QueueCursor cursor = QueueCursor.open(scratch.manager(), queue, QueueCursor.BROWSE)) {
            Optional<MQMessage> message = cursor.next(id, QueueCursor.WHOLE, 0);
            ProbeFailure.unless(message.isPresent(), "the message is not on " + queue + " with its id");
            return MessageTraits.fingerprint(message.orElseThrow());
        }
    }

    private static List<String> contexts(Scratch scratch, String queue) throws MQException {
        return scratch.messages().browse(queue).stream().map(message -> String.join(" ",
                HexFormat.of().formatHex(message.messageId), message.userId, message.putApplicationName,
                String.valueOf(message.putDateTime == null ? null : message.putDateTime.toInstant()))).toList();
    }

    private static void move(Scratch scratch, String target) throws MQException, ProbeFailure {
        requireMoved(attempt(scratch, scratch.input(), mover -> mover.moveTo(Target.local(target), true)));
    }

    private static void requireMoved(MoveResult result) throws ProbeFailure {
        ProbeFailure.unless(result instanceof MoveResult.Moved, result instanceof MoveResult.Refused refused
                ? "the put was refused: " + Reasons.describe(refused.reason()) : "the message was not found");
    }

    /** Under another application name, so that a new context cannot pass for the old one. */
    private static MoveResult attempt(Scratch scratch, String source, Move move) throws MQException {
        Map<String, String> properties = new HashMap<>(scratch.properties());
        properties.put("applicationName", "backstop doctor mover");
        MQQueueManager manager = new MqConnector(properties).baseConnection(scratch.queueManagerId());
        try (QueueCursor cursor = QueueCursor.open(manager, source, QueueCursor.INPUT);
                Mover mover = new Mover(manager, cursor)) {
            byte[] id = scratch.messages().browse(source).stream().map(message -> message.messageId)
                    .findFirst().orElse(null);
            return id == null || cursor.next(id, 0, 0).isEmpty() ? new MoveResult.Gone() : move.with(mover);
        } finally {
            manager.disconnect();
        }
    }
}
