// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.move.MessageName;
import io.github.backstop.dlq.move.MoveResult;
import io.github.backstop.dlq.move.Mover;
import io.github.backstop.dlq.move.QueueCursor;
import io.github.backstop.dlq.move.Target;
import io.github.backstop.dlq.rules.Action;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A queue that is looked through from its beginning, and from which messages are taken where the look has stopped. Not
 * thread safe.
 */
public final class DeadLetterQueue implements AutoCloseable {
    /** Bytes: enough for an MQDLH in front. */
    static final int HEAD = 512;
    /** Taken in the order of the queue, by as many as want to. */
    public static final int SHARED = CMQC.MQOO_INPUT_SHARED;
    /** As the queue's DEFSOPT says: what runmqdlq asks for. */
    public static final int AS_DEFINED = CMQC.MQOO_INPUT_AS_Q_DEF;

    private final String name;
    private final QueueCursor cursor;
    private final Mover mover;

    private DeadLetterQueue(MQQueueManager manager, String name, int options) throws MQException {
        this.name = name;
        cursor = QueueCursor.open(manager, name, options | CMQC.MQOO_INQUIRE);
        mover = new Mover(manager, cursor);
    }

    /** @param input {@link #SHARED} or {@link #AS_DEFINED} */
    public static DeadLetterQueue open(MQQueueManager manager, String name, int input) throws MQException {
        return new DeadLetterQueue(manager, name, input | CMQC.MQOO_SAVE_ALL_CONTEXT);
    }

    /** Opens it for looking only, which needs no get authority and works beside an exclusive consumer. */
    public static DeadLetterQueue browse(MQQueueManager manager, String name) throws MQException {
        return new DeadLetterQueue(manager, name, QueueCursor.BROWSE);
    }

    /** Name of the queue manager's dead-letter queue; empty if it has none. */
    public static String nameAt(MQQueueManager manager) throws MQException {
        return manager.getAttributeString(CMQC.MQCA_DEAD_LETTER_Q_NAME, CMQC.MQ_Q_NAME_LENGTH).strip();
    }

    public String name() {
        return name;
    }

    /** Messages on it now. */
    public int depth() throws MQException {
        return cursor.depth();
    }

    /** The next look begins with the first message. */
    public void rewind() {
        cursor.rewind();
    }

    /**
     * The next message, with at least the beginning of its data.
     *
     * @param milliseconds to wait for one, 0 or more
     * @return empty if there is none
     */
    public Optional<Letter> next(int milliseconds) throws MQException {
        return cursor.next(null, HEAD, milliseconds).map(Letter::of);
    }

    /** The named message or, without a name, the next one. */
    Optional<Letter> find(Optional<MessageName> wanted, int length, Predicate<Letter> eligible) throws MQException {
        return (wanted.isEmpty() ? cursor.next(null, length, 0)
                : cursor.seek(wanted.get(), length, message -> eligible.test(Letter.of(message)))).map(Letter::of);
    }

    /** Returns the name that tells the last message seen from others with its MsgId. */
    public MessageName currentName() {
        return cursor.currentName();
    }

    /** Applies a rule's action to the last message seen. */
    Outcome perform(Action action, Letter seen) throws MQException {
        if (!action.puts()) {
            return delete();
        }
        Target target = new Target(action.queueFor(seen.facts()), action.managerFor(seen.facts()),
                action.context() ? Optional.of(seen.facts().userIdentifier()) : Optional.empty());
        return target.queue().isEmpty() ? Outcome.refused(0, action.queue()) : moveTo(target, action.header());
    }

    Outcome delete() throws MQException {
        MoveResult result = mover.delete();
        return Outcome.of(result, result instanceof MoveResult.Refused ? name : "nowhere");
    }

    Outcome moveTo(Target target, boolean keepHeader) throws MQException {
        return Outcome.of(mover.moveTo(target, keepHeader), target.toString());
    }

    void closeTargets() {
        mover.close();
    }

    @Override
    public void close() throws MQException {
        mover.close();
        cursor.close();
    }
}
