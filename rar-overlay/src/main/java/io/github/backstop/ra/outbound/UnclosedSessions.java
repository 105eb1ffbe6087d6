// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.internal.sending.DeliveryEnd;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sessions that a delivery has opened, and that nobody has closed or used since. WebSphere and Liberty take their
 * connections back, so old beans get away with that. On Payara and WildFly they would empty the pool.
 */
final class UnclosedSessions {
    private static final Map<SessionBinding, DeliveryEnd> OPEN = new ConcurrentHashMap<>();

    private UnclosedSessions() { }

    static void opened(SessionBinding session) {
        DeliveryEnd.current().ifPresent(end -> OPEN.put(session, end));
    }

    /** A session that is used outside its delivery is kept on purpose, so it keeps its connection and its queues. */
    static void used(SessionBinding session) {
        DeliveryEnd end = OPEN.get(session);
        if (end != null && (end.isReached() || end.isAwaitedElsewhere())) {
            OPEN.remove(session);
        }
    }

    static void closed(SessionBinding session) {
        OPEN.remove(session);
    }

    /** Gives their connections back. The sessions stay open, and take another if they are used after all. */
    static void release() {
        OPEN.forEach((session, end) -> {
            if (end.isReached() && session.releaseIfIdle()) {
                OPEN.remove(session);
            }
        });
    }
}
