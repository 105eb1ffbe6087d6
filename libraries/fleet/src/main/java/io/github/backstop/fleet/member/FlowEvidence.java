// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.QueueSignal;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Whether one server has seen that a port holds up no message: by a commit since its last trouble, or by an idle, empty
 * queue. A port that has just started has seen neither.
 *
 * @param progress since the port's last start, pause or stall
 * @param oldPoll  the time of the last poll before that trouble ended, which says nothing about the time after it
 * @param since    when that trouble was last seen, or the port first
 */
record FlowEvidence(boolean flows, Progress progress, Optional<Instant> oldPoll, Instant since) {

    /** Where a message was committed. */
    enum Progress { NONE, ELSEWHERE, HERE }

    static FlowEvidence none(Instant now) {
        return new FlowEvidence(false, Progress.NONE, Optional.empty(), now);
    }

    /** Ignores the servers on which the port is stopped, unless it is stopped on all. */
    static boolean ofAll(List<PortReport> reports) {
        List<PortReport> running = reports.stream().filter(report -> report.condition().kind() != Condition.STOPPED)
                .toList();
        return running.isEmpty() ? reports.stream().anyMatch(PortReport::flows)
                : running.stream().allMatch(PortReport::flows);
    }

    /**
     * @param latest    the progress since the last sample
     * @param selective whether the depth includes messages that are not for this port
     * @param quiet     how long a first poll may take
     */
    FlowEvidence next(PortSignals port, boolean stalled, Progress latest, BooleanSupplier selective, Duration quiet,
            Instant now) {
        PortView view = port.view();
        Condition condition = view.condition();
        Optional<Instant> poll = port.input().map(QueueSignal::sampledAt);
        if (stalled || (!condition.delivers() && condition != Condition.STOPPED)) {
            // A lost connection casts no doubt on the bean.
            boolean reconnects = condition == Condition.RECOVERING && view.status().awaits(Wait.CONNECTION);
            return new FlowEvidence(false, reconnects ? progress : Progress.NONE, poll, now);
        }
        boolean empty = !poll.equals(oldPoll) && port.input().filter(queue -> queue.depth() == 0).isPresent();
        if (condition == Condition.STOPPED) {
            return new FlowEvidence(empty && view.activeSessions() == 0, Progress.NONE, oldPoll, since);
        }
        Progress best = latest.compareTo(progress) > 0 ? latest : progress;
        if (best == Progress.HERE) {
            return new FlowEvidence(true, best, oldPoll, since);
        }
        boolean idle = view.activeSessions() == 0 && (view.standby() || view.waiting().total() == 0);
        if (!idle) {
            return new FlowEvidence(false, best, oldPoll, since);
        }
        // If the depth is not polled, or counts other consumers' messages, an idle port is the only evidence.
        boolean unpolled = poll.isEmpty() && oldPoll.isEmpty() && !now.isBefore(since.plus(quiet));
        boolean nothingWaitsForIt = best == Progress.ELSEWHERE || empty || unpolled || selective.getAsBoolean();
        return new FlowEvidence(nothingWaitsForIt, best, oldPoll, since);
    }
}
