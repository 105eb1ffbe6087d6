// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.log.Sentences;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.port.message.QueueDepth;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.ra.mq.ConnectAdvice;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.mq.SideConnections.Loan;
import io.github.backstop.ra.requeue.Lifetimes;
import io.github.backstop.ra.requeue.QueueInquiry;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.ra.watch.ProbeNotes.Head;
import io.github.backstop.ra.watch.QueuePoll.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads a port's queue depths from IBM MQ, as the port's user and from the queue manager that it consumes from. */
public final class MqQueueProbe implements QueueProbe {

    // Priority can put the oldest message behind others, but each message browsed costs a round trip.
    private static final int FAILED_MESSAGES_BROWSED = 100;
    private static final int WAITING_MESSAGES_BROWSED = 10;
    /** For so long after those were browsed, only the first message is read. It ends before the next regular poll. */
    private static final Duration BROWSE_LASTS = Duration.ofSeconds(50);
    /** Round trips to connect and to disconnect. */
    private static final int LOGIN_CALLS = 17;
    /** For the queue manager's attributes. */
    private static final int LINK_CALLS = 4;
    /** An open takes IBM's classes for Java two round trips. */
    private static final int OPEN_AND_CLOSE = 3;

    private record Link(MQQueueManager manager, String name, String id) { }

    private interface MqCall<T> {
        T call() throws MQException;
    }

    private final MqConnections connections;
    private final SourceQueue source;
    private final Supplier<PortSettings> settings;

    public MqQueueProbe(MqConnections connections, SourceQueue source, Supplier<PortSettings> settings) {
        this.connections = connections;
        this.source = source;
        this.settings = settings;
    }

    @Override
    public Optional<QueueSample> sample(MessagePlace place, QueuePoll poll) {
        Link link = link(poll);
        String name = switch (place) {
            case INPUT -> source.inputProblem().isEmpty() ? source.name() : "";
            case BACKOUT -> backoutQueue(link, poll);
            case DEAD_LETTER -> ask(poll, String.class, link.id(), "DEADQ",
                    () -> QueueInquiry.deadLetterQueue(link.manager()));
        };
        QueueAttributes queue = attributes(link, name, poll);
        if (queue.depth() < 0) {
            if (place == MessagePlace.BACKOUT && queue.isUnknown() && isUnknownForOutput(link, name, poll)) {
                throw new MissingQueueException(name, link.name());
            } else if (place == MessagePlace.INPUT && queue.isUnknown() && !source.topic().isEmpty()) {
                throw new MessageRefusedException("the subscription's queue " + name + " no longer exists");
            }
            return Optional.empty();
        }
        Optional<Head> head = Optional.ofNullable(head(link, place, name, queue.depth(), poll));
        QueueDepth depth = new QueueDepth(place, name, queue.depth(), head.map(Head::oldest).orElse(null));
        return Optional.of(new QueueSample(depth, queue.baseName(), link.name(), link.id(), false, Instant.now(),
                queue.capacity(), head.flatMap(Head::firstExpiry)));
    }

    private Link link(QueuePoll poll) {
        String wanted = source.queueManagerId();
        return poll.once(new Request<>(Link.class, wanted), () -> connect(poll, wanted));
    }

    @Override
    public Optional<Boolean> finds(String messageId, QueuePoll poll) {
        if (!source.inputProblem().isEmpty()) {
            return Optional.empty();
        }
        byte[] id = MessageName.parse(messageId).map(MessageName::bytes).orElse(null);
        try {
            Link link = link(poll);
            String question = "message " + messageId + " on " + source.name();
            return Optional.of(ask(poll, Boolean.class, link.id(), question, () -> {
                notes(poll).spent(OPEN_AND_CLOSE + 1);
                try (QueueCursor cursor = QueueCursor.open(link.manager(), source.name(), QueueCursor.BROWSE)) {
                    return cursor.next(id, 0, 0).isPresent();
                }
            }));
        } catch (MessageRefusedException notBrowsable) {
            return Optional.empty();
        }
    }

    @Override
    public String leftOut() {
        return source.backoutProblem().isEmpty() ? source.inputProblem() : source.backoutProblem();
    }

    /** A cluster queue on another queue manager is unknown to an inquiry, and still takes messages. */
    private boolean isUnknownForOutput(Link link, String name, QueuePoll poll) {
        return ask(poll, Boolean.class, link.id(), "queue " + name, () -> {
            notes(poll).spent(OPEN_AND_CLOSE);
            try {
                link.manager().accessQueue(name, CMQC.MQOO_OUTPUT | CMQC.MQOO_FAIL_IF_QUIESCING).close();
                return false;
            } catch (MQException e) {
                if (e.getReason() != CMQC.MQRC_UNKNOWN_OBJECT_NAME) {
                    throw e;
                }
                return true;
            }
        });
    }

    private Link connect(QueuePoll poll, String wanted) {
        Loan loan = ask(poll, Loan.class, wanted, "connecting", () -> connections.side(wanted).lend());
        poll.onClose(loan.giveBack());
        notes(poll).spent(LINK_CALLS + (loan.loggedIn() ? LOGIN_CALLS : 0));
        MQQueueManager manager = loan.manager();
        return ask(poll, Link.class, wanted, "the queue manager's name",
                () -> new Link(manager, QueueInquiry.queueManagerName(manager), QueueInquiry.identifier(manager)));
    }

    private String backoutQueue(Link link, QueuePoll poll) {
        String own = settings.get().backoutRequeueQueue();
        if (own.isBlank() && source.isNonDurable()) {
            return source.subscriptionQueues().backoutQueue();
        }
        return new RequeueRule(0, own.isBlank() ? attributes(link, source.name(), poll).backoutQueue() : own)
                .backoutQueue();
    }

    private QueueAttributes attributes(Link link, String name, QueuePoll poll) {
        return ask(poll, QueueAttributes.class, link.id(), "queue " + name, () -> {
            QueueAttributes queue = QueueAttributes.read(link.manager(), name);
            boolean alias = queue.depth() >= 0 && !queue.baseName().equals(name);
            notes(poll).spent(name.isEmpty() ? 0 : (OPEN_AND_CLOSE + 1) * (alias ? 2 : 1));
            return queue;
        });
    }

    private Head head(Link link, MessagePlace place, String name, int depth, QueuePoll poll) {
        ProbeNotes notes = notes(poll);
        String key = link.id() + " " + name;
        if (depth == 0) {
            notes.noteHead(key, Optional.empty());
            return null;
        }
        int limit = place == MessagePlace.INPUT ? WAITING_MESSAGES_BROWSED : FAILED_MESSAGES_BROWSED;
        try {
            return ask(poll, Head.class, link.id(), name, () -> {
                notes.spent(OPEN_AND_CLOSE);
                try (QueueCursor cursor = QueueCursor.open(link.manager(), name, QueueCursor.BROWSE)) {
                    Optional<Head> found = browse(cursor, depth, Math.min(depth, limit), notes.head(key), notes);
                    notes.noteHead(key, found);
                    return found.orElse(null);
                }
            });
        } catch (MessageRefusedException notBrowsable) {
            return null; // without +browse, or with GET(DISABLED), the depth is still worth having
        }
    }

    /** The first message's put time tells whether a queue of the same depth needs to be browsed again. */
    private static Optional<Head> browse(QueueCursor cursor, int depth, int count, Optional<Head> before,
            ProbeNotes notes) throws MQException {
        List<Instant> times = new ArrayList<>();
        List<Instant> expiries = new ArrayList<>();
        for (int seen = 0; seen < count; seen++) {
            notes.spent(1);
            Optional<MQMessage> message = cursor.next(null, 0, 0);
            if (message.isEmpty()) {
                break;
            }
            message.map(found -> found.putDateTime).ifPresent(put -> times.add(put.toInstant()));
            message.flatMap(Lifetimes::expiry).ifPresent(expiries::add);
            if (before.isPresent() && times.size() == 1) {
                Head last = before.get();
                Instant first = times.get(0);
                boolean same = first.equals(last.first());
                if ((same && last.browsedDepth() == depth
                        && last.firstExpiry().filter(Instant.now()::isAfter).isEmpty())
                        || Duration.between(last.browsedAt(), Instant.now()).abs().compareTo(BROWSE_LASTS) < 0) {
                    return same ? before
                            : Optional.of(new Head(first, first, 0, last.browsedAt(), expiries.stream().findFirst()));
                }
            }
        }
        return times.isEmpty() ? Optional.empty()
                : Optional.of(new Head(times.get(0), Collections.min(times), depth, Instant.now(),
                        expiries.stream().min(Instant::compareTo)));
    }

    private static ProbeNotes notes(QueuePoll poll) {
        return poll.once(new Request<>(ProbeNotes.class, ""), ProbeNotes::new);
    }

    private <T> T ask(QueuePoll poll, Class<T> type, String queueManagerId, String subject, MqCall<T> call) {
        Request<T> request = new Request<>(type, queueManagerId + " " + subject);
        return poll.once(request, () -> {
            try {
                return ContextLoader.<T, MQException>callAsAdapter(call::call);
            } catch (MQException e) {
                MessageRefusedException refused = new MessageRefusedException(MqFailure.named(e).between(
                        subject + ": " + ConnectAdvice.introduction(e) + "completion code " + e.getCompCode() + ", ",
                        " on " + connections + advice(e)));
                if (e.getReason() == CMQC.MQRC_NOT_AUTHORIZED) {
                    poll.denied(request, refused);
                }
                throw refused;
            }
        });
    }

    private String advice(MQException failure) {
        if (MqFailure.isRefusedLogin(failure)) {
            return ". " + Sentences.capital(MqFailure.LOGIN_ADVICE);
        }
        if (failure.getReason() == CMQC.MQRC_NOT_AUTHORIZED) {
            return ". Give the port's user +inq on its queues and on the queue manager";
        }
        return MqFailure.of(failure).kind() == MqFailure.Kind.CONNECTION_LOST ? ". Restore the connection"
                : ConnectAdvice.of(failure, connections.settings())
                        .map(advice -> ". " + Sentences.capital(advice.text())).orElse("");
    }
}
