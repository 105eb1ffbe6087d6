// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.FailingMessages;
import io.github.backstop.port.status.Fault;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.PortStatus.State;
import io.github.backstop.port.status.PortStatus.Stopper;
import io.github.backstop.port.status.StatusDetails;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** What the console knows of one listener port: the attributes of its MXBean at one moment. Texts are never null. */
public record PortView(
        String name,
        PortStatus status,
        StatusDetails details,
        String stateSince,
        String reason,
        String advice,
        Fault missingQueue,
        String application,
        String destination,
        long delivered,
        long committed,
        long rolledBack,
        long maximumRetries,
        long maximumSessions,
        long activeSessions,
        String lastFailedMessageId,
        long lastFailedDeliveryCount,
        String lastFailure,
        String lastFailureTime,
        MoverView mover,
        String cluster,
        Map<String, String> settings,
        String problem,
        boolean stalled,
        boolean standby,
        boolean connecting,
        PauseView pause,
        DeliveryFigures figures,
        WaitingCounts waiting,
        FailingMessages failing,
        Duration longestDelivery,
        String subscription,
        String unknownDepths) {

    public Condition condition() {
        return status.condition();
    }

    /** For output. Decide by {@link #status}. */
    public String state() {
        return status.state().name();
    }

    /** For output, and empty if nobody did. */
    public String stoppedBy() {
        return status.stoppedBy().text();
    }

    /** @param stall why its messages do not flow, which the port itself cannot know; usually empty */
    public Condition conditionWith(String stall) {
        return condition().delivers() && !stall.isEmpty() ? Condition.NOT_FLOWING : condition();
    }

    /** It waits for an outage to end. Attributes are read one by one, so the state has to agree. */
    public boolean isPaused() {
        return pause.paused() && status.state() == State.RECOVERING;
    }

    /** Whether other servers stop with it. */
    public boolean hasCluster() {
        return !cluster.isEmpty();
    }

    public boolean isStarted() {
        return status.isStarted();
    }

    /** Its first start, or a later one, is under way. */
    public boolean isStarting() {
        return status.state() == State.STOPPED && (status.stoppedBy() == Stopper.NOBODY || connecting);
    }

    /** One message is to decide whether it is started. */
    private boolean isHalfOpen() {
        return status.state() == State.HALF_OPEN;
    }

    public boolean mayStart() {
        return (status.state() == State.STOPPED && !isStarting() && advice.isEmpty())
                || (status.state() == State.RECOVERING && !isPaused()) || isHalfOpen();
    }

    public boolean mayStop() {
        return isStarted() || isStarting() || status.state() == State.RECOVERING || isHalfOpen() || restartsByItself();
    }

    /** It is stopped by a fault of its queues or channel, and needs no operator once that is fixed. */
    public boolean restartsByItself() {
        return status.stoppedBy() != Stopper.NOBODY && !pause.nextAttempt().isEmpty();
    }

    public boolean isSubscriber() {
        return subscription.equals("DURABLE") || isNonDurable();
    }

    /** Returns whether a stop deletes the messages that wait for it. */
    public boolean isNonDurable() {
        return subscription.equals("NON_DURABLE");
    }

    /** Its stop has to do with one message, which is still on the queue. */
    public boolean hasMessageInItsWay() {
        return !lastFailedMessageId.isEmpty() && !isNonDurable() && !details.has(StatusDetails.Trait.MESSAGE_GONE)
                && Set.of(Stopper.POISON, Stopper.SEQUENTIAL_FAILURES, Stopper.NO_PLACE_FOR_MESSAGE)
                        .contains(status.stoppedBy());
    }

    public boolean hasFailure() {
        return !lastFailedMessageId.isEmpty() || !lastFailure.isEmpty();
    }
}
