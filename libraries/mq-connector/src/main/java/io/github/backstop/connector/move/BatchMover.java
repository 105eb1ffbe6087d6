// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.InquiredQueues.Attributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Moves messages in their order, several in a unit of work. Backing one out raises the BackoutCount of all its
 * messages. So they share one only if nothing acts on that count, and only as far as their targets have room. After a
 * failure it repeats them one by one, and each that is moved leaves its count behind. Not thread safe.
 */
final class BatchMover implements AutoCloseable {
    /** For fewer messages, the questions before a batch cost more than it saves. */
    private static final int FEWEST = 4;
    private static final int MOST_TARGETS = 10;
    /** A subscriber's queue is known only to its subscription. */
    private static final List<String> SUBSCRIBERS_QUEUES = List.of("SYSTEM.MANAGED.", "SYSTEM.JMS.");

    private final MQQueueManager manager;
    private final QueueCursor source;
    private final Mover mover;
    private final InquiredQueues queues;
    /** How many moves must succeed alone before any share a unit of work. The first tries the target. */
    private int alone = 1;
    private Boolean readByPort; // null until it is needed

    BatchMover(MQQueueManager manager, QueueCursor source, Mover mover) {
        this.manager = manager;
        this.source = source;
        this.mover = mover;
        queues = new InquiredQueues(manager);
    }

    /** See {@link OperatorQueue#moveFirst}. */
    List<MoveResult> moveFirst(List<Move> moves, Supplier<? extends Collection<String>> portInputs)
            throws MQException {
        List<Move> batch = alone == 0 && moves.size() >= FEWEST ? batch(moves, portInputs) : List.of();
        if (batch.size() > 1) {
            List<MoveResult> results = new ArrayList<>();
            if (SharedUnitOfWork.attempt(manager, unit -> moveAll(batch, unit, results))) {
                return List.copyOf(results);
            }
            alone = batch.size();
        }
        MoveResult result = moveAlone(moves.get(0));
        if (result instanceof MoveResult.Refused) {
            alone = SharedUnitOfWork.MOST_MESSAGES;
        } else if (result instanceof MoveResult.Moved && alone > 0) {
            alone--;
        }
        return List.of(result);
    }

    /** Returns the first moves, as far as they may share a unit of work. */
    private List<Move> batch(List<Move> moves, Supplier<? extends Collection<String>> portInputs) throws MQException {
        Move first = moves.get(0);
        if (isRaised(first) || (long) first.message().length() + moves.get(1).message().length()
                > SharedUnitOfWork.MOST_BYTES) {
            return List.of(); // without the questions
        }
        if (backoutsMatter(portInputs)) {
            alone = SharedUnitOfWork.MOST_MESSAGES; // asks again afterwards, since a consumer may leave
            return List.of();
        }
        Map<Target, Optional<Attributes>> targets = new HashMap<>();
        Map<String, Integer> puts = new HashMap<>();
        List<Move> batch = new ArrayList<>();
        long bytes = 0;
        for (Move move : moves.subList(0, Math.min(moves.size(), SharedUnitOfWork.MOST_MESSAGES))) {
            bytes += move.message().length();
            if (isRaised(move) || bytes > SharedUnitOfWork.MOST_BYTES
                    || (move.target().isPresent() && !fits(move, targets, puts))) {
                break;
            }
            batch.add(move);
        }
        return List.copyOf(batch);
    }

    /** Something may be counting this message's failures, and the backouts of batches must not add up. */
    private static boolean isRaised(Move move) {
        return move.message().start().backoutCount > 0;
    }

    /** Returns whether the move's target should take it too. One that cannot be asked gets the benefit of the doubt. */
    private boolean fits(Move move, Map<Target, Optional<Attributes>> targets, Map<String, Integer> puts)
            throws MQException {
        Target target = move.target().orElseThrow();
        if (!targets.containsKey(target)) {
            if (targets.size() == MOST_TARGETS || mover.check(target) != CMQC.MQRC_NONE) {
                return false;
            }
            targets.put(target, queues.ask(target.queue(), target.manager()));
        }
        Attributes queue = targets.get(target).orElse(null);
        return queue == null || (puts.merge(queue.name(), 1, Integer::sum) <= queue.room()
                && move.message().length() <= queue.longestMessage());
    }

    /** Returns whether a raised BackoutCount might move a message of the source, or stop a port. */
    private boolean backoutsMatter(Supplier<? extends Collection<String>> portInputs) throws MQException {
        Attributes queue = queues.ask(source.name(), "").orElse(null);
        if (queue == null || queue.hasBackoutRule() || queue.consumers() > 1) { // the cursor is one
            return true;
        }
        if (readByPort == null) {
            readByPort = SUBSCRIBERS_QUEUES.stream().anyMatch(queue.name()::startsWith)
                    || leadsTo(queue.name(), portInputs.get());
        }
        return readByPort;
    }

    private boolean leadsTo(String queue, Collection<String> names) throws MQException {
        if (names.contains(queue) || names.contains(source.name())) {
            return true;
        }
        for (String name : names) {
            if (queues.baseName(name, "").filter(queue::equals).isPresent()) {
                return true;
            }
        }
        return false;
    }

    private void moveAll(List<Move> batch, SharedUnitOfWork unit, List<MoveResult> results) throws MQException {
        for (Move move : batch) {
            source.returnTo(move.message());
            Optional<MQMessage> message = source.take();
            if (message.isPresent() && move.target().isPresent()) {
                MQPutMessageOptions options = new MQPutMessageOptions();
                options.options = CMQC.MQPMO_PASS_ALL_CONTEXT;
                options.contextReference = source.handle();
                unit.put(mover.open(move.target().get()), move.copy(message.get()), options);
            }
            results.add(message.isPresent() ? new MoveResult.Moved() : new MoveResult.Gone());
        }
    }

    private MoveResult moveAlone(Move move) throws MQException {
        source.returnTo(move.message());
        return move.target().isEmpty() ? mover.delete() : mover.moveCopy(move.target().get(), move::copy);
    }

    /** Closes what it has opened for questions. A later move opens that again. */
    @Override
    public void close() {
        queues.close();
    }
}
