// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.failures.FailureOverview;
import io.github.backstop.fleet.member.Diagnoses;
import io.github.backstop.fleet.member.Diagnosis;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.PortCondition;
import io.github.backstop.fleet.ports.MemberView;
import io.github.backstop.fleet.ports.MessageCount;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.PortStory;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.QueueFigures;
import io.github.backstop.port.management.SavedSettings;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus.Stopper;
import io.github.backstop.port.status.StatusDetails.Trait;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A port with its queues and its recent activity.
 *
 * @param handled what an operator has done with the message that stopped the port; empty if nothing
 * @param fleet   the port on all servers
 * @param source  of the signals
 * @param saved   its saved settings, if they are known to differ from those in force
 */
public record PortRow(PortSignals signals, QueueFigures queues, ActivityChart chart, String handled, FleetPort fleet,
        Source source, Optional<SavedSettings> saved) {

    /** A page asks every two seconds, so figures of up to this age are as live as they can be. */
    private static final Duration LIVE = Duration.ofSeconds(5);

    /** Without a source, the signals hold little more than the port's name. */
    public enum Source { THIS_SERVER, OTHER_SERVER, NONE }

    static PortRow elsewhere(FleetPort port, Optional<QueueFigures> reported,
            Optional<FailureOverview.PortCounts> counts, ActivityChart chart) {
        PortSignals named = PortSignals.named(port.name(), port.application(), port.destination());
        return new PortRow(named, reported.orElseGet(() -> QueueCounting.figures(named, counts)),
                chart, "", port, Source.NONE, Optional.empty());
    }

    PortRow with(Optional<SavedSettings> pending) {
        return new PortRow(signals, queues, chart, handled, fleet, source, pending);
    }

    /** Returns whether it could not start, and a correction is saved that needs a restart of its application. */
    public boolean awaitsRestart() {
        return condition() == Condition.STOPPED && cannotStart()
                && saved.filter(known -> !known.restart().isEmpty()).isPresent();
    }

    /** Returns whether its saved settings have stopped it, so that its reason already says what is wrong. */
    public boolean isStoppedBySaved() {
        return worst().status().stoppedBy() == Stopper.CONFIGURATION && savedProblem().isPresent();
    }

    Optional<String> savedProblem() {
        return saved.filter(SavedSettings::invalid).map(SavedSettings::problem);
    }

    public PortView port() {
        return signals.view();
    }

    public String name() {
        return port().name();
    }

    public MessageCount waiting() {
        return queues.waiting();
    }

    /** Returns when its queues were read, if that is longer ago than a live page suggests. */
    public Optional<Instant> outdatedSince() {
        return queues.polledAt().filter(at -> at.isBefore(Instant.now().minus(LIVE)));
    }

    /** Changes whenever a list of its messages may have. */
    public String queuesVersion() {
        return waiting().value() + " " + backedOut().value() + " " + deadLettered().value() + " "
                + port().rolledBack() + " " + oldest().map(Instant::toString).orElse("");
    }

    public MessageCount backedOut() {
        return queues.backedOut();
    }

    public MessageCount deadLettered() {
        return queues.deadLettered();
    }

    /** Returns how many of the waiting messages have failed, on the server that has the most. */
    public long retrying() {
        return fleet.figures().retrying();
    }

    /** Returns how many of those keep failing while the port delivers others. */
    public long failing() {
        return fleet.figures().failing().count();
    }

    public boolean suspectsOutage() {
        return fleet.conditions().stream().anyMatch(share -> share.condition().suspectsOutage());
    }

    public long failed() {
        return Math.max(0, backedOut().value()) + Math.max(0, deadLettered().value());
    }

    /** Returns the time of the oldest waiting or failed message. */
    public Optional<Instant> oldest() {
        return queues.oldest();
    }

    public String state() {
        return worst().label();
    }

    public Condition condition() {
        return worst().kind();
    }

    /** The row shows the server that most needs attention. */
    private PortCondition worst() {
        return fleet.worst().condition();
    }

    /** Returns whether the signals explain the row's state. */
    public boolean isExplained() {
        return source != Source.NONE && Stream.of("", fleet.stall())
                .anyMatch(stall -> PortCondition.of(port(), stall).withoutDetails().equals(worst().withoutDetails()));
    }

    /** Returns on how many servers the port has the row's state. */
    public String share() {
        return fleet.worst().servers() + " of " + fleet.expectedServers();
    }

    /** A running port with failed messages or a warning, or one that a server has refused, is not green. */
    public String tone() {
        return worst().kind().isHealthy() && (failed() > 0 || fleet.warns()
                || !queueWarnings().isEmpty() || savedProblem().isPresent()) ? "warn" : worst().tone();
    }

    /** Returns whether it delivers nothing although nobody asked for that. */
    public boolean isDown() {
        return worst().isDown();
    }

    public boolean needsAttention() {
        return isDown() || tone().equals("warn") || failed() > 0;
    }

    /** Returns the most urgent first; none for a healthy port. */
    public List<Diagnosis> diagnoses() {
        return Diagnoses.of(fleet);
    }

    public boolean isHandled() {
        return isExplained() && !handled.isEmpty();
    }

    /** Returns what is wrong, and where if that is on another server. */
    public String headline(Diagnosis first) {
        FleetPort.Share share = fleet.worst();
        boolean elsewhere = !isExplained() && !condition().isHealthy() && !share.other().isEmpty();
        return PortStory.capital(first.problem()) + (!elsewhere ? "" : ", on " + share.other()
                + (share.servers() == 1 ? "" : " and " + (share.servers() - 1) + " more"));
    }

    /** Returns the port's whole reason and exception chain, or an empty string if the diagnosis has it all. */
    public String details(Diagnosis first) {
        String reason = fleet.worst().reason();
        String cause = worst().status().cause();
        String whole = reason;
        if (!cause.isEmpty()) {
            String chain = isBlocked() ? port().lastFailure() : cause; // the former has more frames
            whole = cause.startsWith(reason) ? chain : (reason.replace(cause, "see below") + "\n" + chain).strip();
        }
        whole = (whole + "\n" + port().pause().detail()).strip();
        return whole.equals(first.cause()) ? "" : whole;
    }

    /** Returns whether a setting or the connection is at fault, so that the reason has the remedy. */
    public boolean cannotStart() {
        return condition() == Condition.RECOVERING || (condition() == Condition.STOPPED
                && List.of(Stopper.CONFIGURATION, Stopper.RECOVERY_EXHAUSTED).contains(worst().status().stoppedBy()));
    }

    /** Returns whether its headline, rather than an exception of the bean, says what has failed. */
    boolean hasFault() {
        return worst().details().fault().isKnown()
                || (worst().details().failure().isKnown() && !worst().status().hasCauseInBean());
    }

    /** Returns what is wrong with its queues, which does not change its condition. */
    public List<String> queueWarnings() {
        return Stream.concat(signals.queues().stream()
                .filter(queue -> queue.place().equals("INPUT") && queue.fill().isHigh())
                .map(queue -> "Queue " + queue.label() + " " + queue.fill().text()), advice().stream()).toList();
    }

    /** Returns what a running port lacks. For any other, the diagnosis has the advice. */
    public Optional<String> advice() {
        if (source == Source.NONE && worst().details().has(Trait.BACKOUT_QUEUE_MISSING)) {
            return Optional.of("Its backout queue does not exist");
        }
        return Optional.of(port().advice()).filter(text -> port().isStarted() && !text.isEmpty())
                .map(PortStory::capital);
    }

    /** Returns why a subscriber has dashes for depths. Its state does not tell, as it delivers without them. */
    public Optional<String> unknownDepths() {
        return Optional.of(port().unknownDepths()).filter(text -> port().isSubscriber() && !text.isEmpty())
                .map(text -> "Depth not known: " + text);
    }

    /** Returns whether the row's state is that of a server that waits for an exclusive queue. */
    public boolean isStandby() {
        return worst().kind() == Condition.STANDBY;
    }

    public boolean isBlocked() {
        return isExplained() && port().hasMessageInItsWay() && !port().details().has(Trait.MESSAGE_OUT_OF_REACH);
    }

    /** The provider's client does not report the messages that it moves. */
    public boolean countsMoves() {
        return port().mover().engine().equals("BACKSTOP");
    }

    /** Leaves out the errors that stand in the table of members. */
    public String brief(String text) {
        String brief = text;
        for (MemberView member : signals.members()) {
            brief = member.error().isEmpty() ? brief : brief.replace(": " + member.error(), "");
        }
        return brief;
    }
}
