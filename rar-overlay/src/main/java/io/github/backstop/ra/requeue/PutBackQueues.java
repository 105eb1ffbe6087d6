// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.AmbiguousMessageException;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.MoveResult;
import io.github.backstop.connector.move.Mover;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.connector.move.Target;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.runtime.retry.MessageKey;
import io.github.backstop.runtime.retry.PutBackWorker;
import io.github.backstop.runtime.retry.PutBackWorker.Result;
import io.github.backstop.runtime.retry.PutBackWorker.Unreachable;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The MQ calls of a {@link PutBackWorker}, on the mover's connection. A put-back keeps the id and the context. */
final class PutBackQueues implements PutBackWorker.Connection {

    private final String port;
    private final SourceQueue source;
    private final MoverConnection connection;
    private volatile PutBackCheck.Route route; // null without outage detection

    PutBackQueues(String port, SourceQueue source, MoverConnection connection) {
        this.port = port;
        this.source = source;
        this.connection = connection;
    }

    void follow(PutBackCheck.Route checked) {
        route = checked;
    }

    @Override
    public void use(PutBackWorker.Round round) throws Unreachable {
        try {
            connection.call(manager -> {
                try (QueueCursor input = QueueCursor.open(manager, source.name(), QueueCursor.INPUT)) {
                    round.on(new Open(manager, input, route != null ? route : new PutBackCheck.Route(source.name(),
                            Stream.of(source.rule(manager).backoutQueue()).filter(name -> !name.isEmpty()).toList())));
                    return null;
                } catch (Unreachable e) {
                    throw (MQException) e.getCause(); // so that a broken connection is replaced
                }
            });
        } catch (MQException e) {
            MqFailure failure = MqFailure.of(e);
            if (failure.kind() == MqFailure.Kind.CONNECTION_LOST) {
                AdapterMessage.PROVIDER_ERROR.debug(port, failure.text());
            } else {
                MoverMessage.NOT_PUT_BACK.log(port, "a message", source, failure.text());
            }
            throw new Unreachable(MqFailure.named(e).plain(), e);
        }
    }

    @Override
    public void refused(MessageKey message, String why) {
        MoverMessage.NOT_PUT_BACK.log(port, "message " + message.id(), source, why);
    }

    @Override
    public boolean pause(long millis) {
        try {
            Thread.sleep(millis);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private interface Call<T> {
        T run() throws MQException;
    }

    private static <T> T call(Call<T> call) throws Unreachable {
        try {
            return call.run();
        } catch (MQException e) {
            throw new Unreachable(MqFailure.named(e).plain(), e);
        }
    }

    private final class Open implements PutBackWorker.Queues {
        private final MQQueueManager manager;
        private final QueueCursor input;
        private final PutBackCheck.Route way;

        Open(MQQueueManager manager, QueueCursor input, PutBackCheck.Route way) {
            this.manager = manager;
            this.input = input;
            this.way = way;
        }

        @Override
        public OptionalInt find(MessageKey message) throws Unreachable {
            return call(() -> {
                boolean fresh = false;
                input.rewind();
                for (Optional<MQMessage> next = next(input, message); next.isPresent(); next = next(input, message)) {
                    if (next.get().backoutCount > 0) {
                        return OptionalInt.of(next.get().backoutCount);
                    }
                    fresh = true;
                }
                return fresh ? OptionalInt.of(0) : findAltered(message);
            });
        }

        /** An exit or a data conversion can make the bean's message differ from the bytes on the queue. */
        private OptionalInt findAltered(MessageKey wanted) throws MQException {
            try {
                return wanted.id().isEmpty() ? OptionalInt.empty()
                        : input.seek(new MessageName(wanted.id(), ""), 0, any -> true).stream()
                                .mapToInt(only -> only.backoutCount).filter(count -> count > 0).findAny();
            } catch (AmbiguousMessageException several) {
                return OptionalInt.empty();
            }
        }

        @Override
        public int copies(MessageKey message) throws Unreachable {
            return call(() -> {
                int copies = 0;
                for (String queue : way.backoutQueues()) {
                    try (QueueCursor cursor = QueueCursor.open(manager, queue, QueueCursor.BROWSE)) {
                        while (next(cursor, message).isPresent()) {
                            copies++;
                        }
                    } catch (MQException e) {
                        if (MqFailure.of(e).kind() == MqFailure.Kind.CONNECTION_LOST) {
                            throw e;
                        }
                        return -1; // the put-back itself does not need that queue
                    }
                }
                return copies;
            });
        }

        @Override
        public String obstacle(boolean adds) throws Unreachable {
            int reason = call(() -> QueueInquiry.putRefusal(manager, source.baseName(), adds));
            return reason == CMQC.MQRC_NONE ? "" : MqFailure.describe(reason);
        }

        @Override
        public Result putBack(MessageKey message, BooleanSupplier commits) throws Unreachable {
            return call(() -> move(input, commits));
        }

        @Override
        public Result fetchBack(MessageKey message) throws Unreachable {
            return call(() -> {
                for (String queue : way.backoutQueues()) {
                    try (QueueCursor cursor = QueueCursor.open(manager, queue, QueueCursor.INPUT)) {
                        if (next(cursor, message).isPresent()) {
                            Result result = move(cursor, () -> true);
                            if (result.moved()) {
                                MoverMessage.RECLAIMED.log(port, message.id(), queue, source);
                            }
                            return result;
                        }
                    }
                }
                return Result.GONE;
            });
        }

        /** Names the queue manager, or a cluster queue with CLWLUSEQ(ANY) could pass the message to another. */
        private Result move(QueueCursor from, BooleanSupplier commits) throws MQException {
            try (Mover mover = new Mover(manager, from)) {
                MoveResult result = mover.moveIf(
                        new Target(way.target(), QueueInquiry.queueManagerName(manager), Optional.empty()), commits);
                return result instanceof MoveResult.Refused refused
                        ? new Result(false, MqFailure.describe(refused.reason()))
                        : new Result(result instanceof MoveResult.Moved, "");
            }
        }
    }

    /** Puts the cursor on the next message with that id and content. */
    private static Optional<MQMessage> next(QueueCursor cursor, MessageKey wanted) throws MQException {
        if (wanted.id().isEmpty()) {
            return Optional.empty();
        }
        byte[] id = new MessageName(wanted.id(), "").bytes();
        Optional<MQMessage> next = cursor.next(id, QueueCursor.WHOLE, 0);
        while (next.isPresent() && !MessageTraits.fingerprint(next.get()).matches(wanted.fingerprint())) {
            next = cursor.next(id, QueueCursor.WHOLE, 0);
        }
        return next;
    }
}
