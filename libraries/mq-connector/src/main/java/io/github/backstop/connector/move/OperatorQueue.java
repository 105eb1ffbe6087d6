// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The one service by which an operator lists, finds, reads and moves the messages of a queue on IBM MQ. The
 * {@code ListenerPort}, {@code DeadLetterQueue} and {@code QueueAccess} MXBeans and the {@code dlq} command only choose
 * the queue and word the answer. Actions apply to the message last seen, each in one unit of work, except for
 * {@link #moveFirst}. Not thread safe.
 */
public final class OperatorQueue implements AutoCloseable {
    /** Bytes: enough for an MQDLH and the MQRFH2 of most messages. */
    public static final int HEAD = 4096;
    /** Bytes: more headers than anybody reads. */
    public static final int MOST_HEADERS = 65_536;

    /** A message's start, and the shortest id that tells it from the others in its list. */
    public record Listed(String id, MQMessage message) { }

    private final QueueCursor cursor;
    private final Mover mover;
    private final BatchMover batches;
    private final SequentialBrowse pass;
    private final NameSeries series;
    // What the last failed search saw. Without it, each missing duplicate of a MsgId would cost a pass.
    private String missedId = "";
    private Set<String> qualifiersSeen = Set.of();

    /** @param options as for {@link QueueCursor#open} */
    public OperatorQueue(MQQueueManager manager, String name, int options) throws MQException {
        cursor = QueueCursor.open(manager, name, options);
        mover = new Mover(manager, cursor);
        batches = new BatchMover(manager, cursor, mover);
        pass = new SequentialBrowse(cursor);
        series = new NameSeries(cursor);
    }

    /** Returns the first messages that are wanted. */
    public static List<Listed> list(MQQueueManager manager, String name, Predicate<MQMessage> wanted, int most)
            throws MQException {
        List<MQMessage> found = new ArrayList<>();
        List<MessageName> names = new ArrayList<>();
        try (OperatorQueue queue = new OperatorQueue(manager, name, QueueCursor.BROWSE)) {
            while (found.size() < most) {
                Optional<MQMessage> next = queue.next(HEAD, 0);
                if (next.isEmpty()) {
                    break;
                }
                if (wanted.test(next.get())) {
                    found.add(queue.withHeaders(next.get()));
                    names.add(queue.currentName());
                }
            }
        }
        return IntStream.range(0, found.size()).mapToObj(i -> new Listed(names.get(i).within(names), found.get(i)))
                .toList();
    }

    /** Needs MQOO_INQUIRE. */
    public int depth() throws MQException {
        return cursor.depth();
    }

    /** Returns the MsgIds of the first messages, some hundreds in a round trip. */
    public List<String> messageIds(int most) throws MQException {
        return ReadAhead.messageIds(cursor, most);
    }

    public void rewind() {
        pass.end();
        cursor.rewind();
    }

    /** A long pass from the start of the queue reads ahead, and may then return a message that has just gone. */
    public Optional<MQMessage> next(int length, int waitMillis) throws MQException {
        return pass.next(length, waitMillis);
    }

    /** Finds the one eligible message with this id, or throws {@link AmbiguousMessageException}. */
    public Optional<MQMessage> find(MessageName name, int length, Predicate<MQMessage> eligible) throws MQException {
        pass.end();
        return cursor.seek(name, length, eligible);
    }

    /** The same for a series of exact names, which takes one pass in all if they are in queue order. */
    public Optional<MQMessage> findNext(MessageName name) throws MQException {
        pass.end();
        if (name.qualifier().isEmpty()) {
            return find(name, HEAD, any -> true);
        }
        if (name.messageId().equals(missedId) && !qualifiersSeen.contains(name.qualifier())) {
            return Optional.empty();
        }
        Set<String> seen = new HashSet<>();
        for (int round = 0; round < 2; round++) {
            for (Optional<MQMessage> next = cursor.next(name.bytes(), HEAD, 0); next.isPresent();
                    next = cursor.next(name.bytes(), HEAD, 0)) {
                MessageName current = cursor.currentName();
                if (current.equals(name)) {
                    return next;
                }
                seen.add(current.qualifier());
            }
            cursor.rewind();
        }
        missedId = name.messageId();
        qualifiersSeen = seen;
        return Optional.empty();
    }

    /** As {@link #findNext}, but a long series reads ahead. It may find one that has gone, and moves the cursor. */
    public Optional<MQMessage> locate(MessageName name) throws MQException {
        pass.end();
        Optional<SeenMessage> seen = name.qualifier().isEmpty() ? Optional.empty() : series.find(name);
        if (seen.isEmpty()) {
            return findNext(name);
        }
        cursor.returnTo(seen.get());
        return Optional.of(MessageCopies.start(seen.get().start(), HEAD));
    }

    /** Returns the exact names of the messages that have this MsgId. */
    public List<String> names(MessageName messageId) throws MQException {
        List<String> names = new ArrayList<>();
        rewind();
        while (cursor.next(messageId.bytes(), HEAD, 0).isPresent()) {
            names.add(cursor.currentName().toString());
        }
        return names;
    }

    public MessageName currentName() {
        return cursor.currentName();
    }

    /** Returns the message last seen, for a {@link Move}. */
    public SeenMessage seen() {
        return cursor.seen();
    }

    /** Makes this the message last seen. */
    public void returnTo(SeenMessage message) {
        cursor.returnTo(message);
    }

    /**
     * Carries out the first move, and as many of the next as may share its unit of work. Call it again for the rest.
     * A refusal is always the only result.
     *
     * @param portInputs the input queues of all known ports, whose messages never share a unit of work
     * @return one result for each move that was made
     * @throws MQException as {@link Mover}; all moves of that unit of work are then made, or none
     */
    public List<MoveResult> moveFirst(List<Move> moves, Supplier<? extends Collection<String>> portInputs)
            throws MQException {
        return batches.moveFirst(moves, portInputs);
    }

    /** Returns the message last seen, with more of it if its start ends within a header. */
    public MQMessage withHeaders(MQMessage start) throws MQException {
        byte[] data = MessageCopies.data(start);
        if (data.length >= start.getTotalMessageLength() || !MessageCopies.headers(start, data).isDamaged()) {
            return start;
        }
        return reread(MOST_HEADERS).orElse(start);
    }

    /** Reads more of the message; empty if it has gone. */
    public Optional<MQMessage> reread(int length) throws MQException {
        return cursor.reread(length);
    }

    /** Puts the message on the target without its dead-letter header. */
    public MoveResult resend(Target target) throws MQException {
        return mover.moveTo(target, false);
    }

    public MoveResult resendWithBody(Target target, byte[] body) throws MQException {
        return mover.resendWithBody(target, body);
    }

    /** The same, and puts the original on {@code keep}, with the descriptor that {@code change} gives it. */
    public MoveResult resendWithBody(Target target, byte[] body, Target keep, Consumer<MQMessage> change)
            throws MQException {
        return mover.resendWithBody(target, body, keep, change);
    }

    /** Puts the message on the target, with the descriptor that {@code change} gives it. */
    public MoveResult moveChanged(Target target, Consumer<MQMessage> change) throws MQException {
        return mover.moveChanged(target, change);
    }

    /** Puts the message on the target unchanged. */
    public MoveResult move(Target target) throws MQException {
        return mover.moveTo(target, true);
    }

    public MoveResult delete() throws MQException {
        return mover.delete();
    }

    /** Returns MQRC_NONE, or the reason why the target cannot be opened. */
    public int check(Target target) throws MQException {
        return mover.check(target);
    }

    /** For a port's own move of the message, which tries one target after another. */
    public QueueCursor cursor() {
        return cursor;
    }

    public void closeTargets() {
        batches.close();
        mover.close();
    }

    @Override
    public void close() {
        pass.end();
        series.close();
        closeTargets();
        cursor.close();
    }
}
