// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.port.PortScheduler;
import io.github.backstop.ra.internal.threads.OwnThreads;
import io.github.backstop.ra.mq.MqConnections;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Replaces sessions that have had no message for poolTimeout. IBM's client keeps buffers as large as the largest
 * message that a session has got, until the session closes.
 */
final class IdleSessions {
    private static final Duration SHORTEST_PERIOD = Duration.ofMillis(100);
    private static final Duration LONGEST_PERIOD = Duration.ofSeconds(5);

    private final DeliveryLoop loop;
    private final SessionPool pool;
    private final Consumer<PooledSession> replace;
    private volatile PortScheduler.Timer timer = () -> { };

    IdleSessions(DeliveryLoop loop, SessionPool pool, Consumer<PooledSession> replace) {
        this.loop = loop;
        this.pool = pool;
        this.replace = replace;
    }

    /** Watches the pool until the loop closes. A session that a finder is using is checked when it comes back. */
    void watch() {
        Duration timeout = loop.source().poolTimeout();
        if (!timeout.isZero() && loop.isOpen()) {
            long millis = Math.max(SHORTEST_PERIOD.toMillis(), Math.min(timeout.toMillis(), LONGEST_PERIOD.toMillis()));
            timer = OwnThreads.TIMER.schedule(Duration.ofMillis(millis), this::check);
        }
    }

    void close() {
        timer.cancel();
    }

    private void check() {
        Optional<PooledSession> expired = pool.takeIdle(this::isExpired);
        if (expired.isEmpty()) {
            watch();
            return;
        }
        OwnThreads.start("renew", loop.source().port(), () -> {
            replace.accept(expired.get());
            check();
        });
    }

    boolean isExpired(PooledSession session) {
        Duration timeout = loop.source().poolTimeout();
        return !timeout.isZero() && session.hasBuffersUnusedFor(timeout) && loop.isAdmitting()
                && !holdsTheQueue(session) && MqConnections.sinceRefusal(loop.connection()).isEmpty();
    }

    /** Closing its consumer would end a non-durable subscription, or give an exclusive queue to another server. */
    private boolean holdsTheQueue(PooledSession session) {
        return session.consumerIfOpen() != null
                && (loop.access().exclusive() || loop.source().destination().isNonDurable());
    }
}
