// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.member.Diagnoses;
import io.github.backstop.fleet.member.Diagnosis;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.ports.MoverView;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.QueueSignal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A listener port. The names are those of its MXBean's attributes. */
public record Port(
        @Schema(description = "Unique in the server.") String name,
        @Schema(description = "What it does.",
                enumeration = {"STARTED", "STOPPING", "STOPPED", "RECOVERING", "HALF_OPEN"}) String state,
        @Schema(description = "ISO-8601, UTC; empty if there is none.") String stateSince,
        @Schema(description = "Who stopped it: POISON or OPERATOR, say; empty if nobody did.") String stoppedBy,
        @Schema(description = "Why it is in its state, without the text that cause has; empty while it is started.")
        String reason,
        @Schema(description = "What to do if starting the port does not help; otherwise empty.")
        String advice,
        @Schema(description = "Application and bean that it delivers to.") String application,
        @Schema(description = "Queue that it delivers from.") String destination,
        @Schema(description = "Deliveries, including redeliveries, since the application started.")
        long delivered,
        @Schema(description = "Deliveries that succeeded.") long committed,
        @Schema(description = "Deliveries that failed, also in an outage.") long rolledBack,
        @Schema(description = "-1 = never stop.") long maximumRetries,
        @Schema(description = "1 or more.") long maximumSessions,
        @Schema(description = "Deliveries in flight.") long activeSessions,
        @Schema(description = "JMSMessageID of the message that failed last; empty if none has.")
        String lastFailedMessageId,
        @Schema(description = "The first delivery is 1; 0 if none has failed.") long lastFailedDeliveryCount,
        @Schema(description = "The exception, with the first frames of its stack.") String lastFailure,
        @Schema(description = "ISO-8601, UTC; empty if there is none.") String lastFailureTime,
        @Schema(description = "Who moves poison messages: IBM (the provider's consumer) or BACKSTOP (the port).")
        String engine,
        @Schema(description = "Why it is this one.") String engineReason,
        @Schema(description = "Who finds messages for the bean.") String consumer,
        @Schema(description = "Messages that the port's engine took from the queue.") long moved,
        @Schema(description = "Empty if there is none.") String lastMovedMessageId,
        @Schema(description = "Where it went, and why.") String lastMove,
        @Schema(description = "With whom it stops, and if they are reached; empty: alone.") String cluster,
        @Schema(description = "The port's own active settings, by name.") Map<String, String> settings,
        @Schema(description = "Messages on its input queue; null if unknown.", nullable = true) Long inputDepth,
        @Schema(description = "Messages on its backout queue, whoever put them; null if unknown.", nullable = true)
        Long backoutDepth,
        @Schema(description = "What currently hinders deliveries; empty if nothing does.") String problem,
        @Schema(description = "Whether it is started but cannot deliver.") boolean stalled,
        @Schema(description = "Whether a start is in progress.") boolean starting,
        @Schema(description = "Whether it waits for an outage to end, or at a failed message, as its reason says. Its "
                + "state is RECOVERING then.") boolean paused,
        @Schema(description = "ISO-8601, UTC; empty unless it is paused.") String pausedSince,
        @Schema(description = "The latest failure of the pause; empty unless it is paused.") String pauseCause,
        @Schema(description = "ISO-8601, UTC; empty unless it waits to try again by itself.") String nextAttempt,
        @Schema(description = "Pauses since the application started.") long outages,
        @Schema(description = "The queue managers of a port with readAllMembers; otherwise empty.")
        List<PortMember> members,
        @Schema(description = "Messages that have failed and wait for a retry (retryFor).")
        long waitingCount,
        @Schema(description = "The same by the class of the exception, or none.") Map<String, Long> waitingCauses,
        @Schema(description = "Whether it is started, and takes over when another consumer closes its exclusive queue.")
        boolean standby,
        @Schema(description = "What it is doing, as every view names it, such as Started, Failing or Not flowing.")
        String condition,
        @Schema(description = "Messages that keep failing while it is started.") long failingCount,
        @Schema(description = "The earliest move of a message that waits for a retry: ISO-8601, UTC; or empty.")
        String firstMove,
        @Schema(description = "Why a depth is unknown; usually empty.") String unknownDepths,
        @Schema(description = "FLEET after Stop everywhere, SERVER for any other stop, or NONE.") String scope,
        @Schema(description = "What it waits for, such as START or OUTAGE, separated by commas.") String waitsFor,
        @Schema(description = "The exception or the bean's reason behind its condition; may be empty.") String cause,
        @Schema(description = "What is wrong, in a sentence; empty if it is healthy.") String diagnosis,
        @Schema(description = "What it will do; empty if it is healthy.") String outlook,
        @Schema(description = "What an operator should do; empty if it is healthy.") String action,
        @Schema(description = "The cause of that diagnosis in one line; may be empty.") String shortCause) {

    /** @param here adds what the port itself cannot know */
    public static Port of(PortSignals signals, FleetPort here) {
        String stall = here.stall();
        Optional<Diagnosis> diagnosis = Diagnoses.of(here).stream().findFirst();
        PortView port = signals.view();
        String problem = port.problem().isEmpty() && port.isStarted() ? stall : port.problem();
        MoverView mover = port.mover();
        return new Port(port.name(), port.state(), port.stateSince(), port.stoppedBy(), port.reason(), port.advice(),
                port.application(), port.destination(), port.delivered(), port.committed(), port.rolledBack(),
                port.maximumRetries(), port.maximumSessions(), port.activeSessions(), port.lastFailedMessageId(),
                port.lastFailedDeliveryCount(), port.lastFailure(), port.lastFailureTime(), mover.engine(),
                mover.engineReason(), mover.consumer(), mover.moved(), mover.lastMovedMessageId(), mover.lastMove(),
                port.cluster(), port.settings(), signals.input().map(QueueSignal::depth).orElse(null),
                signals.backout().map(QueueSignal::depth).orElse(null), problem, port.stalled(),
                port.connecting(), port.isPaused(), port.pause().since(), port.pause().cause(),
                port.pause().nextAttempt(), port.pause().outages(),
                signals.members().stream().map(member -> PortMember.of(member, signals)).toList(),
                port.waiting().total(), port.waiting().causes(), port.standby(), port.conditionWith(stall).label(),
                port.failing().count(), port.failing().firstMoveTime(), port.unknownDepths(),
                port.status().scope().name(), port.status().waitNames(), port.status().cause(),
                diagnosis.map(Diagnosis::problem).map(Diagnosis::sentence).orElse(""),
                diagnosis.map(Diagnosis::outlook).map(Diagnosis::sentence).orElse(""),
                diagnosis.map(Diagnosis::action).map(Diagnosis::sentence).orElse(""),
                diagnosis.map(Diagnosis::cause).orElse(""));
    }
}
