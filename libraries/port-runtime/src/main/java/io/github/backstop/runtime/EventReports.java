// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.event.PortEvent;
import io.github.backstop.port.event.PortEventListener;
import io.github.backstop.port.event.PortLog;
import io.github.backstop.port.state.PortState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes a port's events to the log and the history. Of attempts that may go on for ever, it writes the first failure,
 * a changed reason code, reminders and the end. Other listeners still get every event. Thread safe.
 */
final class EventReports implements PortEventListener {

    private static final Duration REMINDER = Duration.ofMinutes(15);
    private static final Pattern REASON_CODE = Pattern.compile("MQRC_\\w+");
    private static final Pattern IDS_AND_NUMBERS = Pattern.compile("ID:\\S+|\\d+");
    private static final PortLog LOG = new PortLog();

    private enum Step { FAILED_ATTEMPT, RESTART, STOPPING_AGAIN, OTHER }

    private final GuardedState guarded;
    private final Restarts restarts;
    private final PortHistory history;
    private final PortScheduler scheduler;

    // guarded by this
    private long failures;
    private Instant firstFailure;
    private Instant reportedAt;
    private String reportedFault;
    private PortEvent unprovenStart; // null unless one is held back

    EventReports(GuardedState guarded, Restarts restarts, PortHistory history, PortScheduler scheduler) {
        this.guarded = guarded;
        this.restarts = restarts;
        this.history = history;
        this.scheduler = scheduler;
    }

    @Override
    public void onEvent(PortEvent event) {
        Step step = guarded.read(() -> step(event.to()));
        take(step, event);
        if (step == Step.RESTART) {
            try {
                scheduler.schedule(Restarts.PROOF, () -> hasLasted(event.to().since()));
            } catch (RejectedExecutionException e) {
                // The server is shutting down, and the port's last event brings this one out.
            }
        }
    }

    private Step step(PortState to) {
        if (to instanceof PortState.Recovering recovering) {
            boolean endless = recovering.attempt() > 0 && guarded.settings().recoveryRetries() == Integer.MAX_VALUE;
            return endless ? Step.FAILED_ATTEMPT : Step.OTHER;
        } else if (restarts.follows(to.stoppedBy())) {
            return to instanceof PortState.Stopped ? Step.FAILED_ATTEMPT : Step.STOPPING_AGAIN;
        }
        return to instanceof PortState.Started && restarts.isUnproven() ? Step.RESTART : Step.OTHER;
    }

    private synchronized void take(Step step, PortEvent event) {
        if (step == Step.RESTART) {
            unprovenStart = event;
        } else if (step == Step.STOPPING_AGAIN && unprovenStart != null) {
            unprovenStart = null;
        } else if (step == Step.FAILED_ATTEMPT) {
            unprovenStart = null;
            failed(event);
        } else {
            end();
            write(event, "");
        }
    }

    private synchronized void hasLasted(Instant start) {
        if (unprovenStart != null && unprovenStart.to().since().equals(start)) {
            end();
        }
    }

    private void end() {
        if (unprovenStart != null) {
            write(unprovenStart, "");
        }
        unprovenStart = null;
        failures = 0;
    }

    private void failed(PortEvent event) {
        Instant now = event.to().since();
        String fault = event.message().id() + reasonCodes(event.to().reason());
        if (++failures == 1) {
            firstFailure = now.truncatedTo(ChronoUnit.SECONDS);
        } else if (fault.equals(reportedFault) && now.isBefore(reportedAt.plus(REMINDER))) {
            return;
        }
        reportedFault = fault;
        reportedAt = now;
        write(event, failures == 1 ? "" : "; it has failed " + failures + " times since " + firstFailure);
    }

    /** Another provider has none, so there the wording tells one fault from another. */
    private static String reasonCodes(String reason) {
        String codes = REASON_CODE.matcher(reason).results().map(MatchResult::group).collect(Collectors.joining());
        return codes.isEmpty() ? IDS_AND_NUMBERS.matcher(reason).replaceAll("") : codes;
    }

    private void write(PortEvent event, String ending) {
        PortEvent written = new PortEvent(event.port(), event.from(), event.to(), event.message(),
                event.text() + ending, event.plainText() + ending, event.failure());
        try {
            LOG.onEvent(written);
        } finally {
            history.onEvent(written);
        }
    }
}
