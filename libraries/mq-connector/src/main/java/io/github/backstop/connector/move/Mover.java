// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Gets the message under a cursor and puts it elsewhere, with its context, in one local unit of work. Ports, operator
 * actions, the dead-letter handler and the queue tools all move messages through this class. Not thread safe.
 *
 * <p>This is the last step of a move, and decides neither whether nor where a message goes. The caller puts the cursor
 * on the message, and may pass a {@link Route} that chooses the targets. A port's route is {@code LadderRoute}.
 *
 * <p>A refusal is a result. An {@code MQException} means that the source queue or the connection failed: the message is
 * then where it was, or, if only the reply to the commit was lost, where it should go.
 */
public final class Mover implements AutoCloseable {
    private static final int OUTPUT = CMQC.MQOO_OUTPUT | CMQC.MQOO_PASS_ALL_CONTEXT | CMQC.MQOO_FAIL_IF_QUIESCING;
    private static final int PUT = CMQC.MQPMO_SYNCPOINT | CMQC.MQPMO_PASS_ALL_CONTEXT | CMQC.MQPMO_SYNC_RESPONSE;
    private static final int MOST_OPEN_TARGETS = 50;
    /** These say nothing about the target, so no other target may be tried in the same unit of work. */
    private static final Set<Integer> UNIT_OF_WORK_LOST = Set.of(CMQC.MQRC_CONNECTION_BROKEN, CMQC.MQRC_HCONN_ERROR,
            CMQC.MQRC_Q_MGR_NOT_AVAILABLE, CMQC.MQRC_Q_MGR_QUIESCING, CMQC.MQRC_Q_MGR_STOPPING,
            CMQC.MQRC_UNEXPECTED_ERROR, CMQC.MQRC_CONNECTION_QUIESCING, CMQC.MQRC_CONNECTION_STOPPING,
            CMQC.MQRC_Q_MGR_NOT_ACTIVE, CMQC.MQRC_CONNECTION_ERROR, CMQC.MQRC_BACKED_OUT);

    /** Decides where a message goes once it has been got. */
    public interface Route {
        /** Makes any number of puts, and returns MQRC_NONE to commit or the reason for backing out. */
        int send(MQMessage message, Output output) throws MQException;
    }

    /** Puts messages in the move's unit of work. */
    public interface Output {
        /** Returns MQRC_NONE, or the reason for which the target refuses the message. */
        int put(Target target, MQMessage message, boolean keepId) throws MQException;
    }

    /** Makes the message that is put of the one that was got. */
    interface Copy {
        MQMessage of(MQMessage got) throws MQException;
    }

    private final MQQueueManager manager;
    private final QueueCursor source;
    private final Map<Target, MQQueue> targets = new HashMap<>();

    public Mover(MQQueueManager manager, QueueCursor source) {
        this.manager = manager;
        this.source = source;
    }

    public MoveResult delete() throws MQException {
        return move((message, output) -> CMQC.MQRC_NONE);
    }

    public MoveResult moveTo(Target target, boolean keepDeadLetterHeader) throws MQException {
        return moveCopy(target, keepDeadLetterHeader ? MessageCopies::unchanged : MessageCopies::forResend);
    }

    /** Moves the message to one target, opened first so that a missing queue does not raise the backout count. */
    MoveResult moveCopy(Target target, Copy copy) throws MQException {
        int reason = check(target);
        if (reason != CMQC.MQRC_NONE) {
            return new MoveResult.Refused(reason);
        }
        return move((message, output) -> output.put(target, copy.of(message), true));
    }

    /** Moves the message unchanged. If {@code commits} says no after the put, it stays and counts as gone. */
    public MoveResult moveIf(Target target, BooleanSupplier commits) throws MQException {
        int reason = check(target);
        if (reason != CMQC.MQRC_NONE) {
            return new MoveResult.Refused(reason);
        }
        return move((message, output) -> output.put(target, MessageCopies.unchanged(message), true), commits);
    }

    /** Moves the message without its dead-letter header, and with another body behind its other headers. */
    public MoveResult resendWithBody(Target target, byte[] body) throws MQException {
        return moveCopy(target, message -> edited(message, body));
    }

    /** The same, and puts the original on {@code keep}. {@code change} is called once the target has taken its copy. */
    public MoveResult resendWithBody(Target target, byte[] body, Target keep, Consumer<MQMessage> change)
            throws MQException {
        int reason = check(target);
        if (reason != CMQC.MQRC_NONE) {
            return new MoveResult.Refused(reason);
        }
        return move((message, output) -> {
            int sent = output.put(target, edited(message, body), true);
            return sent == CMQC.MQRC_NONE ? output.put(keep, changed(message, change), true) : sent;
        });
    }

    /** Moves the message with its data unchanged, and lets {@code change} set fields of its descriptor. */
    public MoveResult moveChanged(Target target, Consumer<MQMessage> change) throws MQException {
        return moveCopy(target, message -> changed(message, change));
    }

    private static MQMessage edited(MQMessage message, byte[] body) throws MQException {
        return MessageCopies.withBody(MessageCopies.forResend(message), body);
    }

    private static MQMessage changed(MQMessage message, Consumer<MQMessage> change) throws MQException {
        MQMessage copy = MessageCopies.unchanged(message);
        change.accept(copy);
        return copy;
    }

    /** Opens the target. Returns MQRC_NONE, or the reason why it cannot be opened. */
    public int check(Target target) throws MQException {
        try {
            open(target);
            return CMQC.MQRC_NONE;
        } catch (MQException e) {
            return refusal(e);
        }
    }

    public MoveResult move(Route route) throws MQException {
        return move(route, () -> true);
    }

    private MoveResult move(Route route, BooleanSupplier commits) throws MQException {
        boolean unfinished = true;
        try {
            Optional<MQMessage> message = source.take();
            if (message.isEmpty()) {
                unfinished = false;
                return new MoveResult.Gone();
            }
            int reason = route.send(message.get(), this::put);
            if (reason != CMQC.MQRC_NONE) {
                return new MoveResult.Refused(reason);
            } else if (!commits.getAsBoolean()) {
                return new MoveResult.Gone();
            }
            manager.commit();
            unfinished = false;
            return new MoveResult.Moved();
        } catch (MQException e) {
            if (e.getReason() == CMQC.MQRC_BACKED_OUT) {
                return new MoveResult.Refused(e.getReason());
            }
            unfinished = e.getReason() != CMQC.MQRC_CONNECTION_BROKEN;
            throw e;
        } finally {
            if (unfinished) {
                manager.backout(); // a disconnect would commit the get
            }
        }
    }

    /** A handle from an earlier move may be stale, which says nothing about the target. */
    private int put(Target target, MQMessage message, boolean keepId) throws MQException {
        boolean kept = targets.containsKey(target);
        int reason = putOnce(target, message, keepId);
        return kept && isStaleHandle(reason) ? putOnce(target, message, keepId) : reason;
    }

    /** Returns whether the reason says that the queue was redefined or deleted since it was opened. */
    public static boolean isStaleHandle(int reason) {
        return reason == CMQC.MQRC_OBJECT_CHANGED || reason == CMQC.MQRC_Q_DELETED;
    }

    private int putOnce(Target target, MQMessage message, boolean keepId) throws MQException {
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = keepId ? PUT : PUT | CMQC.MQPMO_NEW_MSG_ID;
        options.contextReference = source.handle();
        MQQueue queue;
        try {
            queue = open(target);
        } catch (MQException e) {
            return refusal(e);
        }
        try {
            queue.put(message, options);
        } catch (MQException e) {
            // with a warning, such as for a priority above the maximum, the message has been put
            if (e.getCompCode() != CMQC.MQCC_WARNING || e.getReason() == CMQC.MQRC_BACKED_OUT) {
                QueueCursor.closeQuietly(targets.remove(target)); // the queue may have been changed or deleted
                return refusal(e);
            }
        }
        return CMQC.MQRC_NONE;
    }

    static boolean endsUnitOfWork(MQException e) {
        return UNIT_OF_WORK_LOST.contains(e.getReason());
    }

    private static int refusal(MQException e) throws MQException {
        if (endsUnitOfWork(e)) {
            throw e;
        }
        return e.getReason();
    }

    MQQueue open(Target target) throws MQException {
        MQQueue queue = targets.get(target);
        if (queue == null) {
            if (targets.size() >= MOST_OPEN_TARGETS) {
                close();
            }
            int options = target.user().isPresent() ? OUTPUT | CMQC.MQOO_ALTERNATE_USER_AUTHORITY : OUTPUT;
            queue = manager.accessQueue(target.queue(), options, target.manager(), null, target.user().orElse(null));
            targets.put(target, queue);
        }
        return queue;
    }

    /** Closes the targets. A later move opens them again. */
    @Override
    public void close() {
        targets.values().forEach(QueueCursor::closeQuietly);
        targets.clear();
    }
}
