// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.JobRequest;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.MessageQuery;
import io.github.backstop.console.failures.Selection;
import io.github.backstop.fleet.queues.Action;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * What does not change while a job runs.
 *
 * @param keep    for how long a delete can be undone; zero if it cannot
 * @param ports   where its messages failed
 * @param actors  the ports that a server needs to run it
 * @param leftOut what it is known not to cover; usually empty
 * @param code    of a dry run: confirms exactly its messages
 */
record JobDefinition(String id, Action action, boolean dryRun, String operator, double perSecond,
        Duration keep, int total, Map<String, Integer> targets, List<String> ports, List<String> actors,
        Instant started, String leftOut, String code) {

    /** Returns a job without limits. */
    static JobDefinition ofAll(Action action, String operator, List<JobItem> items, Instant now) {
        return of(new JobRequest(action, new Selection.Matching(MessageQuery.ALL, Optional.empty()), "", 0, 0, false,
                true), operator, Duration.ZERO, items, now);
    }

    static JobDefinition of(JobRequest request, String operator, Duration keep, List<JobItem> items, Instant now) {
        Map<String, Integer> targets = new TreeMap<>();
        Set<String> ports = new TreeSet<>();
        Set<String> actors = new TreeSet<>();
        items.stream().filter(item -> !item.isMissing()).forEach(item -> {
            ports.add(item.port());
            actors.add(item.actor());
            if (!item.target().isEmpty()) {
                targets.merge(item.target(), 1, Integer::sum);
            }
        });
        boolean delete = request.action() == Action.DELETE;
        boolean keeps = delete && !request.dryRun() && !targets.isEmpty();
        return new JobDefinition(UUID.randomUUID().toString(), request.action(), request.dryRun(), operator,
                request.perSecond(), keeps ? keep : Duration.ZERO, items.size(), delete ? Map.of() : targets,
                List.copyOf(ports), List.copyOf(actors), now.truncatedTo(ChronoUnit.MICROS), "", "");
    }

    /** Returns the same job, for those who have a role on these ports. An empty name stands for all. */
    JobDefinition ofPorts(List<String> names) {
        return new JobDefinition(id, action, dryRun, operator, perSecond, keep, total, targets, names, actors, started,
                leftOut, code);
    }

    /** For an edit, whose item has the trash queue as its target. */
    JobDefinition sendingTo(String target) {
        return new JobDefinition(id, action, dryRun, operator, perSecond, keep, total, Map.of(target, total), ports,
                actors, started, leftOut, code);
    }

    JobDefinition keeping(Duration period) {
        return new JobDefinition(id, action, dryRun, operator, perSecond, period, total, targets, ports, actors,
                started, leftOut, code);
    }

    /** The dead letters may be any application's, so the job counts as one of no known port too. */
    static JobDefinition ofRedrive(String port, double perSecond, String operator, List<JobItem> items, Instant now) {
        JobDefinition all = ofAll(Action.REDRIVE, operator, items, now);
        return new JobDefinition(all.id, all.action, false, operator, perSecond, Duration.ZERO, all.total, all.targets,
                List.of("", port), List.of(port), all.started, "", "");
    }

    JobDefinition noting(String newLeftOut, String newCode) {
        return new JobDefinition(id, action, dryRun, operator, perSecond, keep, total, targets, ports, actors, started,
                newLeftOut, newCode);
    }

    boolean isRedriveOf(String port) {
        return action == Action.REDRIVE && actors.contains(port);
    }

    boolean isResend() {
        return action == Action.RESEND && !dryRun;
    }

    boolean keepsMessages() {
        return !keep.isZero();
    }

    /** Returns whether nothing can bring its messages back: a permanent delete or a purge. */
    boolean destroys() {
        return action == Action.DELETE && !dryRun && keep.isZero();
    }

    String name() {
        return action.name().toLowerCase(Locale.ROOT) + (dryRun ? " (dry run)" : "");
    }

    /** Returns the job as an audit line names it: "a move". */
    String withArticle() {
        return (action == Action.UNDO ? "an " : "a ") + name();
    }

    /** @param stored whether the job can be resumed if it ends early */
    JobStatus status(JobPosition at, Instant saved, String server, boolean stored) {
        return status(at, saved, server, stored, "", at.mayHaveMoved() > 0);
    }

    /** @param undoable whether a delete may have messages on the trash queue that no other job is taking */
    JobStatus status(JobPosition at, Instant saved, String server, boolean stored, String undoneBy, boolean undoable) {
        boolean running = at.state() == JobState.RUNNING;
        boolean unfinished = !running && at.state() != JobState.DONE && at.next() < total;
        boolean complete = at.state() == JobState.DONE && at.done() == total && leftOut.isEmpty();
        String note = (leftOut + ' ' + at.note()).strip();
        return new JobStatus(id, action, dryRun, operator, at.state(), total, at.done(), at.gone(), at.refused(),
                targets, note, started, at.ended(), at.processed(), at.failedAgain(),
                isResend() ? at.done() - at.processed() - at.failedAgain() : 0, server, ports,
                stored && (unfinished || at.state() == JobState.INTERRUPTED),
                at.keptUntil().filter(until -> action == Action.DELETE && undoable), at.keptUntil(), undoneBy,
                complete, code, isResend() ? Optional.of(saved) : Optional.empty(),
                running || dryRun ? at.inDoubt() : at.allInDoubt());
    }
}
