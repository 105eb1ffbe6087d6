// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.internal.authority.Feature;
import io.github.backstop.connector.internal.authority.Resource;
import io.github.backstop.dlq.move.AmbiguousMessageException;
import io.github.backstop.dlq.move.MessageName;
import io.github.backstop.dlq.move.MoveResult;
import io.github.backstop.dlq.move.Mover;
import io.github.backstop.dlq.move.QueueCursor;
import io.github.backstop.dlq.move.Target;
import io.github.backstop.port.internal.poison.FailureCounts;
import io.github.backstop.port.internal.poison.MessageKey;
import io.github.backstop.port.requeue.RequeueRule;
import io.github.backstop.port.settings.InvalidPropertyException;
import io.github.backstop.port.settings.PortProperties;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.ra.log.AdapterMessage;
import io.github.backstop.ra.mq.MqFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives messages a fresh backout count, by moving each to the end of its own queue with its id and context. The count
 * on the queue then holds no failure of an outage or a shutdown, so no server takes it for poison.
 *
 * <p>An idle session or another server can get a message before the mover does, until IBM's client moves it at
 * BOTHRESH. Such a message is fetched from the backout queue. Thread safe.
 */
final class PutBacks {
    private static final int OUTPUT = CMQC.MQOO_OUTPUT | CMQC.MQOO_PASS_ALL_CONTEXT | CMQC.MQOO_FAIL_IF_QUIESCING;

    private final String port;
    private final SourceQueue source;
    private final MoverConnection connection;
    private final FailureCounts counts;
    private volatile boolean checked;
    /** Those of the port and of the queue, as far as they can be read. */
    private volatile List<String> backoutQueues = List.of();

    PutBacks(String port, SourceQueue source, MoverConnection connection, FailureCounts counts) {
        this.port = port;
        this.source = source;
        this.connection = connection;
        this.counts = counts;
    }

    /**
     * Returns the queue's own threshold and backout queue.
     *
     * @param warns whether to log what limits the protection
     * @throws InvalidPropertyException if an outage could take good messages to the backout queue
     */
    RequeueRule check(PortSettings settings, boolean warns) throws MQException {
        return connection.call(manager -> {
            RequeueRule queue = source.rule(manager);
            List<RequeueRule> rules = Stream.of(queue, RequeueRule.of(settings, queue))
                    .filter(rule -> rule.threshold() > 0).toList();
            if (queue.threshold() == 1) {
                throw refused("false with BOTHRESH(1), at which IBM's client moves a message before the port can judge "
                        + "the failure; or ALTER QLOCAL('" + source.baseName() + "') BOTHRESH(2)");
            } else if (rules.isEmpty() && settings.stopBeforeDelivery()) {
                throw refused("false with stopBeforeDelivery and no backout threshold, because the count that an "
                        + "outage leaves on a message would stop the port after a restart");
            } else if (!rules.isEmpty()) {
                requireOutput(manager);
            }
            backoutQueues = readable(manager, rules.stream().map(RequeueRule::backoutQueue).distinct().toList(), warns);
            checked = true;
            return queue;
        });
    }

    private void requireOutput(MQQueueManager manager) throws MQException {
        try {
            manager.accessQueue(source.name(), OUTPUT).close();
        } catch (MQException e) {
            if (e.getReason() != CMQC.MQRC_NOT_AUTHORIZED) {
                throw e;
            }
            throw refused("false, unless the port's user has "
                    + Feature.OUTAGE_DETECTION.describe(Resource.INPUT, source.name())
                    + ", to put messages back; backstop doctor prints the command");
        }
    }

    private List<String> readable(MQQueueManager manager, List<String> queues, boolean warns) throws MQException {
        List<String> readable = new ArrayList<>();
        for (String queue : queues) {
            String problem = queue.isEmpty() ? "there is none" : whyNotReadable(manager, queue);
            if (problem.isEmpty()) {
                readable.add(queue);
            } else if (warns) {
                MoverMessage.CANNOT_RECLAIM.log(port, problem);
            }
        }
        return readable;
    }

    private static String whyNotReadable(MQQueueManager manager, String queue) throws MQException {
        try {
            QueueCursor.open(manager, queue, QueueCursor.INPUT).close();
            return "";
        } catch (MQException e) {
            if (MqFailure.of(e).kind() == MqFailure.Kind.CONNECTION_LOST) {
                throw e;
            }
            return queue + " answered " + MqFailure.of(e).text();
        }
    }

    private static InvalidPropertyException refused(String allowed) {
        return new InvalidPropertyException(PortProperties.OUTAGE_DETECTION.name(), "true", allowed);
    }

    /**
     * Puts back what is due. What cannot be put back now stays due.
     *
     * @param last whether to give up messages that are on neither queue; else a session may still have them
     */
    void run(boolean last) {
        if (!due().isEmpty()) {
            counts.whilePuttingBack(() -> putBackAll(last));
        }
    }

    private void putBackAll(boolean last) {
        try {
            connection.call(manager -> {
                for (FailureCounts.PutBack due : due()) {
                    if (!putBack(manager, due) && (last || !due.isRetried()) && source.isMissedEverywhere(due)) {
                        counts.cancelPutBack(due);
                    }
                }
                return null;
            });
        } catch (MQException e) {
            if (MqFailure.of(e).kind() == MqFailure.Kind.CONNECTION_LOST) {
                AdapterMessage.PROVIDER_ERROR.debug(port, MqFailure.of(e).text()); // the next connection does it
            } else {
                MoverMessage.NOT_PUT_BACK.log(port, "a message", source, MqFailure.of(e).text());
                due().stream().filter(due -> !due.isRetried()).forEach(counts::cancelPutBack);
            }
        }
    }

    /** Those of outage detection wait for {@link #check}. */
    private List<FailureCounts.PutBack> due() {
        return counts.dueForPutBack().stream()
                .filter(due -> checked || due.reason() == FailureCounts.Reason.SHUTDOWN).toList();
    }

    /** Returns the queues from which a message can be fetched back. */
    private List<String> backoutQueues(MQQueueManager manager) throws MQException {
        return checked ? backoutQueues : Stream.of(source.rule(manager).backoutQueue())
                .filter(queue -> !queue.isEmpty()).toList();
    }

    /** Returns whether the message was found. */
    private boolean putBack(MQQueueManager manager, FailureCounts.PutBack due) throws MQException {
        if (due.message().id().isEmpty()) {
            return false;
        }
        try (QueueCursor input = QueueCursor.open(manager, source.name(), QueueCursor.INPUT)) {
            if (find(input, due.message(), message -> message.backoutCount > 0) || findAltered(input, due.message())) {
                return !(move(manager, input, due) instanceof MoveResult.Gone);
            }
            for (String queue : due.reclaims() ? backoutQueues(manager) : List.<String>of()) {
                if (reclaim(manager, queue, due)) {
                    return true;
                }
            }
            boolean fresh = find(input, due.message(), message -> message.backoutCount == 0);
            if (fresh) {
                counts.putBack(due); // done before, here or on another server
            }
            return fresh;
        }
    }

    private boolean reclaim(MQQueueManager manager, String queue, FailureCounts.PutBack due) throws MQException {
        try (QueueCursor cursor = QueueCursor.open(manager, queue, QueueCursor.INPUT)) {
            if (!find(cursor, due.message(), message -> true)) {
                return false;
            }
            if (move(manager, cursor, due) instanceof MoveResult.Moved) {
                MoverMessage.RECLAIMED.log(port, due.message().id(), queue, source);
            }
            return true;
        }
    }

    private static boolean find(QueueCursor cursor, MessageKey wanted, Predicate<MQMessage> eligible)
            throws MQException {
        byte[] id = new MessageName(wanted.id(), "").bytes();
        cursor.rewind();
        for (Optional<MQMessage> next = cursor.next(id, 0, 0); next.isPresent(); next = cursor.next(id, 0, 0)) {
            Optional<MQMessage> whole = eligible.test(next.get()) ? cursor.reread(QueueCursor.WHOLE) : Optional.empty();
            if (whole.isPresent() && MessageTraits.fingerprint(whole.get()).matches(wanted.fingerprint())) {
                return true;
            }
        }
        return false;
    }

    /** An exit or a data conversion can make the bean's message differ from the bytes on the queue. */
    private static boolean findAltered(QueueCursor cursor, MessageKey wanted) throws MQException {
        try {
            return cursor.seek(new MessageName(wanted.id(), ""), 0, any -> true)
                    .filter(only -> only.backoutCount > 0).isPresent();
        } catch (AmbiguousMessageException several) {
            return false;
        }
    }

    private MoveResult move(MQQueueManager manager, QueueCursor from, FailureCounts.PutBack due) throws MQException {
        if (!counts.isDueForPutBack(due.message())) {
            return new MoveResult.Gone(); // it has failed again meanwhile, and is to be moved
        }
        MoveResult result = null;
        counts.putBack(due);
        try (Mover mover = new Mover(manager, from)) {
            result = mover.moveTo(Target.local(source.name()), true);
        } finally {
            if (!(result instanceof MoveResult.Moved) && due.isRetried()) {
                counts.schedulePutBack(due);
            }
        }
        if (result instanceof MoveResult.Refused refused) {
            MoverMessage.NOT_PUT_BACK.log(port, "message " + due.message().id(), source,
                    MqFailure.describe(refused.reason()));
        }
        return result;
    }
}
