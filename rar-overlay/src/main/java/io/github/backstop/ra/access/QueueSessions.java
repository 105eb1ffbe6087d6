// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.authority.Authority;
import io.github.backstop.connector.authority.Feature;
import io.github.backstop.connector.authority.Resource;
import io.github.backstop.connector.move.AmbiguousMessageException;
import io.github.backstop.dlq.Reasons;
import io.github.backstop.dlq.management.Connecting;
import io.github.backstop.formats.FormatException;
import io.github.backstop.ra.mq.ConnectAdvice;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.runtime.PortTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** A port's open sessions. Their number is bounded, and abandoned ones make room for new ones. Thread safe. */
final class QueueSessions {
    private static final int MAX_SESSIONS = 32;
    private static final Duration ABANDONED_AFTER = Duration.ofMinutes(30);
    private static final String QUEUE_REFUSED = "the port's user needs "
            + Authority.list(Feature.MONITORING.on(Resource.BACKOUT)) + " on a queue to read it, and "
            + Authority.list(Feature.ACTIONS.on(Resource.BACKOUT)) + " to move its messages";

    private final Map<String, QueueSession> sessions = new ConcurrentHashMap<>();
    private final PortTime time;
    private volatile boolean closed;

    QueueSessions(PortTime time) {
        this.time = time;
    }

    String open(Connecting connections, double perSecond) {
        sessions.forEach((id, session) -> {
            if (session.isIdleFor(ABANDONED_AFTER)) {
                close(id);
            }
        });
        if (sessions.size() >= MAX_SESSIONS) {
            throw new IllegalStateException(MAX_SESSIONS + " queue operations are under way. Try again later.");
        }
        String id = UUID.randomUUID().toString();
        sessions.put(id, translated(Feature.LOGIN_REFUSED,
                () -> new QueueSession(connections.connect(), perSecond, time)));
        if (closed) {
            close(id);
        }
        return id;
    }

    <T> T call(String id, QueueSession.Call<T> call) {
        QueueSession session = sessions.get(id);
        if (session == null) {
            throw new IllegalStateException("The session is closed.");
        }
        return translated(QUEUE_REFUSED, () -> session.call(call));
    }

    /** A JMX client has neither IBM's exception classes nor ours. */
    private static <T> T translated(String ifNotAuthorized, ContextLoader.Call<T, MQException> call) {
        try {
            return ContextLoader.callAsAdapter(call);
        } catch (MQException e) {
            String refusal = ConnectAdvice.introduction(e) + Reasons.plain(e);
            throw new IllegalStateException(refusal + switch (e.getReason()) {
                case CMQC.MQRC_NOT_AUTHORIZED -> "; " + ifNotAuthorized;
                case CMQC.MQRC_OPTION_NOT_VALID_FOR_TYPE -> "; only a local queue can be read";
                default -> "";
            });
        } catch (AmbiguousMessageException | FormatException e) {
            throw new IllegalStateException(e.getMessage());
        }
    }

    void close(String id) {
        Optional.ofNullable(sessions.remove(id)).ifPresent(QueueSession::close);
    }

    void closeAll() {
        closed = true;
        sessions.keySet().forEach(this::close);
    }
}
