// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.port.status.FailingMessages;

/**
 * A port's counters on one server, or their sums. Each server counts from the start of its application.
 *
 * @param retrying messages that wait for a retry; of several servers the most, as the same message can fail on each
 * @param retryingSum the same, but of several servers the sum
 */
public record PortFigures(long delivered, long committed, long rolledBack, long moved, long activeSessions,
        long maximumSessions, long retrying, long retryingSum, FailingMessages failing, long movedByOperators) {

    static final PortFigures NONE = new PortFigures(0, 0, 0, 0, 0, 0, 0, 0, FailingMessages.NONE, 0);

    static PortFigures of(PortView port) {
        return new PortFigures(port.delivered(), port.committed(), port.rolledBack(), port.mover().moved(),
                port.activeSessions(), port.maximumSessions(), port.waiting().total(), port.waiting().total(),
                port.failing(), port.mover().movedByOperators());
    }

    PortFigures plus(PortFigures other) {
        return new PortFigures(delivered + other.delivered, committed + other.committed, rolledBack + other.rolledBack,
                moved + other.moved, activeSessions + other.activeSessions, maximumSessions + other.maximumSessions,
                Math.max(retrying, other.retrying), retryingSum + other.retryingSum, failing.and(other.failing),
                movedByOperators + other.movedByOperators);
    }
}
