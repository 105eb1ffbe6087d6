// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.PortStory;
import io.github.backstop.fleet.queues.Action;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/**
 * A bulk job in words.
 *
 * @param newFailures on the ports of a resend; empty for other jobs and in the list
 * @param handledMessages the audit of its last messages
 * @param toRepeat    of an undo: its delete, if that still has messages in the trash
 */
public record JobPage(Visit visit, JobStatus status, List<NewFailures> newFailures, Map<String, String> targetNames,
        List<JournalEntry> handledMessages, Optional<JobStatus> toRepeat) {

    private static final Duration WATCH_AFTER_RESEND = Duration.ofMinutes(5);

    /**
     * The messages that have failed since a resend started.
     *
     * @param port empty for all ports
     */
    public record NewFailures(String port, long count, String href) { }

    static JobPage withNewFailures(Visit visit, JobStatus status, FailedMessages messages, Fleet fleet,
            List<JournalEntry> handled, Optional<JobStatus> toRepeat) {
        return new JobPage(visit, status, watchedPorts(visit, status).stream()
                .flatMap(port -> failedSince(status.started(), port, visit, messages).stream()).toList(),
                TargetNames.of(status.targets().keySet(), fleet), handled, toRepeat);
    }

    public String title() {
        String verb = status.action() == Action.UNDO ? "Undo the delete of" : Format.label(status.action().name());
        return verb + ' ' + Format.count(status.total(), "message")
                + (status.dryRun() ? " (dry run)" : "");
    }

    /** Returns the known ports of its messages, or the port through which it redrives. */
    public List<String> ports() {
        return status.ports().stream().filter(port -> !port.isEmpty()).toList();
    }

    public String shortId() {
        return status.id().split("-", 2)[0];
    }

    /** Returns how many messages an undo that has ended has not brought back, and that may be in the trash. */
    public int leftInTrash() {
        return status.action() == Action.UNDO && !mayCancel() ? status.total() - status.done() - status.gone() : 0;
    }

    public boolean isRedrive() {
        return status.action() == Action.REDRIVE;
    }

    public String doneLabel() {
        String done = switch (status.action()) {
            case RESEND -> "resent";
            case REDRIVE -> "redriven";
            case MOVE -> "moved";
            case DELETE -> "deleted";
            case UNDO -> "brought back";
            case EDIT -> "edited";
        };
        return status.dryRun() ? "Would be " + done : PortStory.capital(done);
    }

    public String state() {
        String state = Format.label(status.state().name());
        if (!status.undoneBy().isEmpty()) {
            return state + (status.undoUntil().isPresent() ? ", not wholly undone" : ", undone");
        } else if (status.refused() > 0) {
            return state + ", " + Format.number(status.refused()) + " refused";
        } else if (status.state() == JobState.DONE && status.failedAgain() > 0) {
            return state + ", " + Format.number(status.failedAgain()) + " failed again";
        }
        return status.state() == JobState.DONE && !status.complete() ? state + ", incomplete" : state;
    }

    public String tone() {
        return switch (status.state()) {
            case RUNNING -> "info";
            case DONE -> status.complete() && status.failedAgain() == 0 ? "good" : "warn";
            case CANCELLED -> "idle";
            case STOPPED, FAILED, INTERRUPTED -> "bad";
        };
    }

    public int handled() {
        return status.done() + status.gone() + status.refused() + status.inDoubt();
    }

    public boolean isRunning() {
        return status.state() == JobState.RUNNING;
    }

    public boolean mayCancel() {
        return isRunning() || status.state() == JobState.INTERRUPTED;
    }

    public boolean mayUndo() {
        return !isRunning() && status.undoUntil().isPresent();
    }

    public boolean keepsOriginal() {
        return status.action() == Action.EDIT && status.keptUntil().isPresent();
    }

    public boolean followsMessages() {
        return !status.dryRun() && status.checkedAt().isPresent();
    }

    /** Resent messages may fail again after the job has ended, so its page keeps refreshing for a while. */
    public boolean isLive() {
        return mayCancel() || (followsMessages()
                && status.ended().filter(end -> end.plus(WATCH_AFTER_RESEND).isAfter(Instant.now())).isPresent());
    }

    public String href() {
        return Link.to("job").with("id", status.id()).href();
    }

    private static boolean isResend(JobStatus status) {
        return status.action() == Action.RESEND && !status.dryRun();
    }

    /** A message of unknown origin may fail again on any port. */
    private static List<String> watchedPorts(Visit visit, JobStatus status) {
        if (!isResend(status)) {
            return List.of();
        } else if (status.ports().contains("") && visit.caller().sees(PortRoles.ALL)) {
            return List.of(PortRoles.ALL);
        }
        return status.ports().stream().filter(visit.caller()::sees).toList();
    }

    private static Optional<NewFailures> failedSince(Instant start, String port, Visit visit, FailedMessages messages) {
        // failures are recorded to the millisecond
        Criteria since = new Criteria(Link.to("messages").with("port", port)
                .with("from", start.truncatedTo(ChronoUnit.MILLIS).toString()));
        try {
            long count = messages.page(since.query(), "", 1, visit.requester()).total();
            return count == 0 ? Optional.empty() : Optional.of(new NewFailures(port, count, since.link().href()));
        } catch (NoSuchElementException portHasGone) {
            return Optional.empty();
        }
    }
}
