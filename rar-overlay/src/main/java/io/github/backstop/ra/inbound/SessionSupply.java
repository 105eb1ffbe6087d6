// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.connector.RefusedLogins;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.PortScheduler;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Opens a loop's sessions when they are needed, and closes them after poolTimeout without a message. Thread safe.
 *
 * <p>One session always stays, so that neither a full channel nor a changed password can leave the port without. It is
 * replaced instead, because IBM's client keeps buffers as large as the largest message until a session closes.
 */
final class SessionSupply {

    private static final Duration SHORTEST_PERIOD = Duration.ofMillis(100);
    private static final Duration LONGEST_PERIOD = Duration.ofSeconds(5);
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(5);

    private final DeliveryLoop loop;
    private final SessionPool pool;
    private final PortConnection connection;
    private final AtomicInteger open = new AtomicInteger();
    private volatile int staying = 1;
    private volatile PortScheduler.Timer idleCheck = () -> { };
    private volatile PortScheduler.Timer nextTry = () -> { };

    SessionSupply(DeliveryLoop loop, SessionPool pool, PortConnection connection) {
        this.loop = loop;
        this.pool = pool;
        this.connection = connection;
    }

    /** Takes over the session that has probed the queue, and watches the pool until {@link #close}. */
    void start(PooledSession first) throws JMSException {
        int most = loop.settings().maximumSessions();
        // A refused session makes IBM's consumer reconnect, and a non-durable subscription would lose publications.
        staying = loop.type().needsAllSessions() || loop.source().destination().isNonDurable() ? most : 1;
        loop.type().prepare(first);
        pool.add(first);
        for (int i = 1; i < staying; i++) {
            pool.add(newSession());
        }
        open.set(staying);
        pool.addRoom(most - staying);
        watch();
    }

    void close() {
        idleCheck.cancel();
        nextTry.cancel();
    }

    private PooledSession newSession() throws JMSException {
        return ContextLoader.callAsAdapter(() -> {
            PooledSession session = connection.newSession();
            loop.type().prepare(session);
            return session;
        });
    }

    /** Returns whether no session is in use. */
    boolean isIdle() {
        return pool.free() == open.get();
    }

    /** Takes whichever is first: a new session, or one that becomes free. A login can hang for minutes. */
    PooledSession take() throws JMSException {
        Optional<PooledSession> session = pool.take();
        while (session.isEmpty()) {
            startOpening();
            session = pool.take();
        }
        return session.get();
    }

    private void startOpening() {
        boolean started = false;
        try {
            OwnThreads.start("session", loop.source().port(), this::openAnother);
            started = true;
        } finally {
            if (!started) {
                loop.closeIf(pool.drop());
            }
        }
    }

    /** After a refusal the port goes on with the sessions that it has. They notice a lost connection themselves. */
    private void openAnother() {
        PooledSession session = null;
        Duration pause = PAUSE_AFTER_REFUSAL;
        try {
            session = newSession();
            open.incrementAndGet();
            pool.add(session);
        } catch (JMSException | RuntimeException e) {
            boolean login = RefusedLogins.isRefusal(e);
            pause = login ? RefusedLoginFilter.RETRY : pause; // a port that works must not lock the account
            if (loop.isOpen() && !(login && loop.reports.reconnectForNewSecret())) {
                InboundLog.FEWER_SESSIONS.log(loop.source().port(), MqFailure.advised(e).whole(), open.get(),
                        loop.settings().maximumSessions());
            }
        } catch (Error e) {
            loop.reports.sessionFailed(e);
        } finally {
            if (session == null) {
                int room = pool.removeRoom() + 1;
                nextTry = loop.time().schedule(pause, () -> pool.addRoom(room));
                if (!loop.isOpen()) {
                    nextTry.cancel();
                }
            }
            pool.endOpening();
            loop.closeIf(pool.drop());
        }
    }

    /** A session that never rests in the pool, as with nonASFTimeout, is checked here. */
    void giveBack(PooledSession session) {
        if (isExpired(session)) {
            retire(session);
        } else {
            loop.closeIf(pool.giveBack(session));
        }
    }

    private void watch() {
        Duration timeout = loop.source().poolTimeout();
        if (!timeout.isZero() && loop.isOpen()) {
            long millis = Math.max(SHORTEST_PERIOD.toMillis(), Math.min(timeout.toMillis(), LONGEST_PERIOD.toMillis()));
            idleCheck = loop.time().schedule(Duration.ofMillis(millis), this::check);
        }
    }

    private void check() {
        Optional<PooledSession> expired = pool.takeIdle(this::isExpired);
        if (expired.isEmpty()) {
            watch();
            return;
        }
        OwnThreads.start("renew", loop.source().port(), () -> {
            retire(expired.get());
            check();
        });
    }

    private boolean isExpired(PooledSession session) {
        Duration timeout = loop.source().poolTimeout();
        return !timeout.isZero() && session.isUnusedFor(timeout) && (session.hasBuffers() || open.get() > staying)
                && loop.isAdmitting() && !holdsTheQueue(session)
                && MqConnections.sinceRefusal(loop.connection()).isEmpty();
    }

    /** Closing its consumer would end a non-durable subscription, or give an exclusive queue to another server. */
    private boolean holdsTheQueue(PooledSession session) {
        return session.consumerIfOpen() != null
                && (loop.access().exclusive() || loop.source().destination().isNonDurable());
    }

    private void retire(PooledSession session) {
        if (open.getAndUpdate(count -> Math.max(staying, count - 1)) > staying) {
            pool.addRoom(1); // first, as closing may wait for a connection consumer that waits for a session
            try {
                connection.discard(session);
            } finally {
                loop.closeIf(pool.drop());
            }
        } else {
            renew(session);
        }
    }

    /** An idle session still works on a full channel and after a password change, so its successor opens first. */
    private void renew(PooledSession session) {
        PooledSession successor;
        try {
            if (loop.type().loadsSessions()) { // a full channel would mute the port's own connection
                loop.source().connections().withoutClientId().connection().close();
            }
            successor = ContextLoader.callAsAdapter(connection::newSession);
        } catch (JMSException | RuntimeException | Error e) {
            session.usedBuffers(); // the next try is after another poolTimeout
            loop.closeIf(pool.giveBack(session));
            if (RefusedLogins.isRefusal(e)) {
                loop.reports.reconnectForNewSecret();
            }
            return;
        }
        replace(session, () -> {
            loop.type().prepare(successor);
            return successor;
        });
    }

    void replace(PooledSession session) {
        replace(session, this::newSession);
    }

    private void replace(PooledSession session, ContextLoader.JmsCall<PooledSession> successor) {
        // Closing a consumer waits for the connection consumer's thread, which may be waiting for the replacement.
        // A shared subscription would end with its only session.
        boolean closesLast = (loop.type().loadsSessions() && session.hasDirectConsumer())
                || loop.type().sharesSubscription();
        try {
            if (!closesLast) {
                connection.discard(session);
            }
            if (loop.isAdmitting()) {
                pool.add(ContextLoader.callAsAdapter(successor));
            }
            if (closesLast) {
                connection.discard(session);
            }
        } catch (JMSException | RuntimeException e) {
            loop.reports.sessionNotReplaced(e);
        } catch (Error e) {
            loop.reports.sessionFailed(e);
        } finally {
            loop.closeIf(pool.drop());
        }
    }
}
