// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.move.MessageName;
import io.github.backstop.dlq.move.MessageReference;
import io.github.backstop.dlq.move.QueueCursor;
import io.github.backstop.dlq.move.Target;
import io.github.backstop.port.internal.status.Fault;
import io.github.backstop.port.requeue.RequeueRule;
import io.github.backstop.port.requeue.Step;
import io.github.backstop.ra.log.AdapterMessage;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.mq.ReasonAdvice;
import io.github.backstop.requeue.FailureDetails;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes the move that IBM's client would make at its next get, on a shared connection. The client connects twice
 * and opens its queues for each move.
 *
 * <p>{@link PortRequeue#moveBeforeClient} calls this after a rollback that has not stopped the port. It decides whether
 * the message has reached the queue's BOTHRESH, and finds it on the queue again. A {@link LadderRoute} then moves it.
 *
 * <p>The move remains the client's in every other respect: it is not counted, only a refused put is logged, and
 * whatever is unusual or goes wrong here is left to the client. Thread safe.
 */
final class MoveShortcut {
    /** A longer message is not worth reading twice. */
    private static final int LONGEST = 256 * 1024;
    private static final int HIGHEST_PRIORITY = 9;

    private final String port;
    private final SourceQueue source;
    private final MqConnections connections;
    private final MoverConnection connection;
    private final Consumer<Fault> tried;
    private volatile boolean confirmed;
    private volatile boolean givenUp;

    /** @param tried is told which queues have refused a move, since IBM's client will not say */
    MoveShortcut(String port, SourceQueue source, MqConnections connections, MoverConnection connection,
            Consumer<Fault> tried) {
        this.port = port;
        this.source = source;
        this.connections = connections;
        this.connection = connection;
        this.tried = tried;
    }

    /** Call it after the message was rolled back. Returns whether it has been moved. */
    boolean move(MessageReference failed) {
        if (givenUp || source.reading() != Reading.USUAL || !source.isShared() || !source.holds(failed)) {
            return false;
        }
        try {
            RequeueRule rule = source.rule(connections);
            return rule.isPoison(failed.deliveryCount()) && isCurrent(rule)
                    && connection.move(handles -> find(handles.cursor(), failed, rule) && route(handles, failed, rule));
        } catch (MQException | RuntimeException e) {
            return !MqFailure.of(e).isChannelFull() && giveUp(MqFailure.of(e).text());
        }
    }

    /** The client has inquired since the start, and keeps its answer. After a change that could be either value. */
    private boolean isCurrent(RequeueRule rule) throws MQException {
        confirmed = confirmed || rule.equals(connection.call(manager -> QueueInquiry.rule(manager, source.name())));
        return confirmed || giveUp("BOTHRESH or BOQNAME has changed since the port started");
    }

    private static boolean find(QueueCursor cursor, MessageReference failed, RequeueRule rule) throws MQException {
        byte[] id = new MessageName(failed.messageId(), "").bytes();
        cursor.rewind();
        while (true) {
            Optional<MQMessage> next = cursor.next(id, LONGEST, 0);
            if (next.isEmpty()) {
                return false;
            }
            MQMessage browsed = next.get();
            if (rule.isPoison(browsed.backoutCount) && browsed.getTotalMessageLength() <= LONGEST
                    && failed.isSameMessage(MessageTraits.reference("", "", browsed, cursor.currentToken()))) {
                return isOrdinary(PoisonedMessage.of(browsed));
            }
        }
    }

    /** Leaves out every message that IBM's client moves differently, except one whose header it would only drop. */
    private static boolean isOrdinary(PoisonedMessage message) {
        MQMessage descriptor = message.descriptor();
        return (descriptor.messageFlags & (CMQC.MQMF_SEGMENT | CMQC.MQMF_LAST_SEGMENT)) == 0
                && descriptor.priority <= HIGHEST_PRIORITY
                && (descriptor.report & (CMQC.MQRO_EXCEPTION | CMQC.MQRO_DISCARD_MSG)) == 0
                && JmsView.of(message).filter(view -> view.isComplete() || (view.header() == null && !view.isTiny()))
                        .isPresent();
    }

    private boolean route(MoveHandles handles, MessageReference failed, RequeueRule rule) throws MQException {
        String first = rule.backoutQueue().isEmpty() ? handles.deadLetterQueue() : rule.backoutQueue();
        // Opened before the get, whose backout would raise the message's count.
        int reason = first.isEmpty() ? CMQC.MQRC_NONE : handles.mover().check(Target.local(first));
        if (reason != CMQC.MQRC_NONE) {
            tried.accept(ReasonAdvice.ofMove(reason,
                    (rule.backoutQueue().isEmpty() ? "dead-letter queue " : "backout queue ") + first));
        }
        if (first.isEmpty() || reason != CMQC.MQRC_NONE) {
            return giveUp("queue '" + first + "' cannot be opened");
        }
        LadderRoute route = new LadderRoute(handles, source, MoveOrder.poison(rule, true), FailureDetails.NONE,
                (put, queue, why) -> AdapterMessage.PUT_REFUSED.log(port, "message " + failed.messageId(), queue, why));
        Optional<Step> end = route.move();
        end.ifPresent(any -> tried.accept(route.refusedPlaces()));
        return end.isPresent() && (!(end.get() instanceof Step.Keep keep) || giveUp(keep.why()));
    }

    /** Until the next start or reconnection. Returns false. */
    private boolean giveUp(String why) {
        givenUp = true;
        AdapterMessage.PROVIDER_ERROR.debug(port, "all moves are left to IBM's client: " + why);
        return false;
    }
}
