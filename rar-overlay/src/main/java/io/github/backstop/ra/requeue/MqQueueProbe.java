// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.dlq.move.QueueCursor;
import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.port.message.QueueDepth;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.port.requeue.RequeueRule;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.ra.loader.ContextLoader;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.watch.QueuePoll;
import io.github.backstop.ra.watch.QueuePoll.Request;
import io.github.backstop.ra.watch.QueueProbe;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads a port's queue depths from IBM MQ, as the port's user and from the queue manager that it consumes from. */
public final class MqQueueProbe implements QueueProbe {

    // Priority can put the oldest message behind others, but each message browsed costs a round trip.
    private static final int FAILED_MESSAGES_BROWSED = 100;
    private static final int WAITING_MESSAGES_BROWSED = 10;

    private record Link(MQQueueManager manager, String name, String id) { }

    /** The first message's put time tells whether a queue of the same depth needs to be browsed again. */
    private record Head(int depth, Instant first, Instant oldest) { }

    private interface MqCall<T> {
        T call() throws MQException;
    }

    private final MqConnections connections;
    private final SourceQueue source;
    private final Supplier<PortSettings> settings;
    // of the one poll at a time
    private final Map<MessagePlace, Head> heads = new EnumMap<>(MessagePlace.class);

    public MqQueueProbe(MqConnections connections, SourceQueue source, Supplier<PortSettings> settings) {
        this.connections = connections;
        this.source = source;
        this.settings = settings;
    }

    @Override
    public Optional<QueueSample> sample(MessagePlace place, QueuePoll poll) {
        String wanted = source.queueManagerId();
        Link link = poll.once(new Request<>(Link.class, wanted), () -> connect(poll, wanted));
        String name = switch (place) {
            case INPUT -> source.name();
            case BACKOUT -> backoutQueue(link, poll);
            case DEAD_LETTER -> ask(poll, String.class, link.id(), "DEADQ",
                    () -> QueueInquiry.deadLetterQueue(link.manager()));
        };
        QueueAttributes queue = attributes(link, name, poll);
        if (queue.depth() < 0) {
            return Optional.empty();
        }
        QueueDepth depth = new QueueDepth(place, name, queue.depth(), oldest(link, place, name, queue.depth(), poll));
        return Optional.of(new QueueSample(depth, queue.baseName(), link.name(), link.id(), false, Instant.now()));
    }

    private Link connect(QueuePoll poll, String wanted) {
        MQQueueManager manager = ask(poll, MQQueueManager.class, wanted, "connecting",
                () -> connections.baseConnection(wanted));
        poll.onClose(() -> disconnect(manager));
        return ask(poll, Link.class, wanted, "the queue manager's name",
                () -> new Link(manager, QueueInquiry.queueManagerName(manager), QueueInquiry.identifier(manager)));
    }

    private String backoutQueue(Link link, QueuePoll poll) {
        String own = settings.get().backoutRequeueQueue();
        return new RequeueRule(0, own.isBlank() ? attributes(link, source.name(), poll).backoutQueue() : own)
                .backoutQueue();
    }

    private QueueAttributes attributes(Link link, String name, QueuePoll poll) {
        return ask(poll, QueueAttributes.class, link.id(), "queue " + name,
                () -> QueueAttributes.read(link.manager(), name));
    }

    private Instant oldest(Link link, MessagePlace place, String name, int depth, QueuePoll poll) {
        try {
            return depth == 0 ? null
                    : ask(poll, Instant.class, link.id(), name, () -> browse(link.manager(), place, name, depth));
        } catch (MessageRefusedException notBrowsable) {
            return null; // without +browse, or with GET(DISABLED), the depth is still worth having
        }
    }

    private Instant browse(MQQueueManager manager, MessagePlace place, String name, int depth) throws MQException {
        int limit = place == MessagePlace.INPUT ? WAITING_MESSAGES_BROWSED : FAILED_MESSAGES_BROWSED;
        int count = Math.min(depth, limit);
        Head last = heads.get(place);
        List<Instant> times = new ArrayList<>();
        try (QueueCursor cursor = QueueCursor.open(manager, name, QueueCursor.BROWSE)) {
            for (int seen = 0; seen < count; seen++) {
                Optional<MQMessage> message = cursor.next(null, 0, 0);
                if (message.isEmpty()) {
                    break;
                }
                message.map(found -> found.putDateTime).ifPresent(put -> times.add(put.toInstant()));
                if (last != null && last.depth() == depth && times.equals(List.of(last.first()))) {
                    return last.oldest();
                }
            }
        }
        if (times.isEmpty()) {
            return null;
        }
        Instant oldest = Collections.min(times);
        heads.put(place, new Head(depth, times.get(0), oldest));
        return oldest;
    }

    private <T> T ask(QueuePoll poll, Class<T> type, String queueManagerId, String subject, MqCall<T> call) {
        Request<T> request = new Request<>(type, queueManagerId + " " + subject);
        return poll.once(request, () -> {
            try {
                return ContextLoader.<T, MQException>callAsAdapter(call::call);
            } catch (MQException e) {
                MessageRefusedException refused = new MessageRefusedException(subject + ": completion code "
                        + e.getCompCode() + ", " + MqFailure.of(e).text() + " on " + connections + advice(e));
                if (e.getReason() == CMQC.MQRC_NOT_AUTHORIZED) {
                    poll.denied(request, refused);
                }
                throw refused;
            }
        });
    }

    private static String advice(MQException failure) {
        if (MqFailure.isRefusedLogin(failure)) {
            return "; " + MqFailure.LOGIN_ADVICE;
        }
        if (failure.getReason() == CMQC.MQRC_NOT_AUTHORIZED) {
            return "; give the port's user +inq on its queues and on the queue manager";
        }
        return MqFailure.of(failure).kind() == MqFailure.Kind.CONNECTION_LOST ? "; restore the connection" : "";
    }

    private static void disconnect(MQQueueManager manager) {
        try {
            manager.disconnect();
        } catch (MQException alreadyBroken) {
            // the request that met the broken connection has reported it
        }
    }
}
