// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.JobRequest;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.index.FailuresMessage;
import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.console.failures.query.SelectedMessages;
import io.github.backstop.console.failures.queues.PortDirectory;
import io.github.backstop.console.failures.queues.QueueSession;
import io.github.backstop.console.failures.queues.SessionGroup;
import io.github.backstop.console.failures.queues.Transfer;
import io.github.backstop.console.failures.queues.TransferResult;
import io.github.backstop.console.jmx.PortRefusedException;
import io.github.backstop.console.journal.Journal;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Works through a fixed set of messages, each once. One thread runs it; any may cancel it. */
final class BulkJob implements Runnable {
    private final JobProgress progress;
    private final JobRequest request;
    private final SelectedMessages selected;
    private final Indexer indexer;
    private final PortDirectory ports;
    private final SessionGroup sessions;
    private final AuditTrail audit;
    private final CompletableFuture<Void> cancelled = new CompletableFuture<>();
    private final Map<String, ResendTrial> trials = new HashMap<>();

    BulkJob(JobProgress progress, SelectedMessages selected, Indexer indexer, PortDirectory ports, Journal journal) {
        this.progress = progress;
        this.selected = selected;
        this.indexer = indexer;
        this.ports = ports;
        request = progress.request();
        sessions = new SessionGroup(ports, request.perSecond());
        audit = new AuditTrail(journal, progress.requester(), progress.status().id());
    }

    JobStatus status() {
        return progress.status();
    }

    void cancel() {
        cancelled.complete(null);
        sessions.close();
    }

    @Override
    public void run() {
        String name = request.action().name().toLowerCase(Locale.ROOT) + (request.dryRun() ? " (dry run)" : "");
        JobState state = JobState.FAILED;
        try (sessions) {
            audit.note("started a " + name + " of " + selected.count() + " messages");
            state = work();
        } catch (RuntimeException e) {
            state = cancelled.isDone() ? JobState.CANCELLED : JobState.FAILED;
            progress.note(cancelled.isDone() ? "" : FailuresMessage.report("a bulk job", e));
        } finally {
            trials.clear();
            audit.note(name + " ended as " + state + ": " + progress.summary());
            indexer.expire();
            progress.end(state, indexer.now());
        }
    }

    private JobState work() {
        JobState state = JobState.RUNNING;
        Iterator<Integer> numbers = selected.numbers().stream().iterator();
        while (state == JobState.RUNNING && numbers.hasNext()) {
            state = cancelled.isDone() ? JobState.CANCELLED : process(numbers.next());
        }
        return state == JobState.RUNNING ? JobState.DONE : state;
    }

    private JobState process(int number) {
        Optional<JobStep> found = selected.index().get(number)
                .map(row -> JobStep.of(request, row.message(), indexer.queueOf(row)));
        if (found.isEmpty()) {
            progress.gone();
            return JobState.RUNNING;
        }
        JobStep step = found.get();
        if (step.refusal().isPresent()) {
            progress.refused(step.message().id(), step.refusal().get());
            return JobState.RUNNING;
        }
        Optional<ResendTrial> trial = trialFor(step);
        Optional<String> stop = trial.flatMap(one -> one.mustWait() ? await(one, step) : one.recheck());
        if (stop.isPresent()) {
            progress.note(stop.get());
            return JobState.STOPPED;
        }
        QueueSession session = sessions.of(step.actor().route());
        return cancelled.isDone() ? JobState.CANCELLED : count(number, step, transfer(step, session, trial));
    }

    private Optional<ResendTrial> trialFor(JobStep step) {
        if (request.action() != JobRequest.Action.RESEND || request.dryRun()
                || status().targets().getOrDefault(step.target(), 0) <= ResendTrial.SIZE) {
            return Optional.empty();
        }
        return Optional.of(trials.computeIfAbsent(step.target() + ' ' + step.actor().queueManagerId(),
                any -> new ResendTrial(step, ports, indexer::now)));
    }

    private Optional<String> await(ResendTrial trial, JobStep step) {
        audit.flush();
        progress.note("Waiting for the first " + ResendTrial.SIZE + " messages to be processed.");
        Optional<String> stop = trial.awaitOutcome(cancelled);
        progress.note(trial.isConfirmed() || cancelled.isDone() ? "" : "No port of this server processed the first "
                + "messages on " + step.target() + " in time, so the job went on without that check.");
        return stop;
    }

    private TransferResult transfer(JobStep step, QueueSession session, Optional<ResendTrial> trial) {
        Transfer transfer = step.transfer(progress.requester());
        try {
            return trial.isPresent() ? trial.get().send(step, session, transfer) : session.transfer(transfer);
        } catch (PortRefusedException e) {
            if (!request.dryRun() && !cancelled.isDone()) {
                // If only the reply to the commit was lost, the message has moved.
                audit.add(step.message(), "interrupted; may or may not have been " + step.auditText());
            }
            throw new PortRefusedException("Queue " + step.source() + ", message " + step.message().id() + ": "
                    + e.getMessage());
        }
    }

    private JobState count(int number, JobStep step, TransferResult result) {
        switch (result.status()) {
            case DONE -> {
                if (!request.dryRun()) {
                    audit.add(step.message(), step.auditText());
                    selected.index().remove(number);
                }
                progress.done();
            }
            case GONE -> {
                selected.index().remove(number);
                progress.gone();
            }
            case REFUSED -> progress.refused(step.message().id(), result.reason());
            case CANCELLED -> {
                return JobState.CANCELLED;
            }
        }
        if (request.perSecond() > 0) {
            audit.flush(); // the next message may be a long way off
        }
        return JobState.RUNNING;
    }
}
