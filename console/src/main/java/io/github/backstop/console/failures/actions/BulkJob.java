// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.index.FailuresMessage;
import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.console.failures.index.MessageIndex;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.PortRoute;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.fleet.queues.SessionGroup;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.TransferResult;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One run of a job. It announces a batch of messages in the audit, acts on each once, and records the outcomes with the
 * next announcement. One thread runs it; any may cancel or suspend it.
 */
final class BulkJob implements Runnable {
    private static final int BATCH = 50;
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration INDEX_PATIENCE = Duration.ofSeconds(20);

    /** The run can record nothing more, so it must touch nothing more. */
    private static final class LeaseLostException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final JobDefinition job;
    private final JobProgress progress;
    private final JobLog log;
    private final JobContext context;
    private final Indexer indexer;
    private final SessionGroup sessions;
    private final CompletableFuture<Void> halted = new CompletableFuture<>();
    private final CompletableFuture<Void> suspended = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Map<List<String>, PortRoute> routes = new HashMap<>();
    private final Map<List<String>, ResendFollower> followers = new HashMap<>();
    private final RedriveReport report;
    private final boolean continued;
    private volatile boolean cancelled;
    private volatile JobPosition saved;
    private volatile Instant savedAt;

    BulkJob(JobDefinition job, JobPosition from, String operator, String opening, JobLog log, JobContext context) {
        this.job = job;
        this.log = log;
        this.context = context;
        indexer = context.indexer();
        saved = from;
        savedAt = indexer.now();
        continued = from.announcedUntil() > 0;
        progress = new JobProgress(job, from, operator);
        progress.audit(opening);
        report = new RedriveReport(new DeadLetters(context.ports().server()), operator);
        sessions = new SessionGroup(context.ports(), job.perSecond());
    }

    JobStatus status() {
        return job.status(saved, savedAt, context.journal().database().serverName(), log.isStored());
    }

    boolean isRunning() {
        return saved.state() == JobState.RUNNING;
    }

    JobDefinition definition() {
        return job;
    }

    JobPosition position() {
        return saved;
    }

    JobLog log() {
        return log;
    }

    boolean awaitEnd(Duration timeout) {
        return Indexer.await(ended, timeout);
    }

    void cancel() {
        cancelled = true;
        halt();
    }

    /** Ends this run after its current message, and leaves a stored job to another server or a later start. */
    void suspend() {
        suspended.complete(null);
        halt();
    }

    private void halt() {
        halted.complete(null);
        sessions.close();
    }

    @Override
    public void run() {
        try (sessions) {
            JobState state = attempt();
            report.flush();
            indexer.expire();
            if (state == JobState.CANCELLED && !cancelled && log instanceof StoredJobLog stored) {
                progress.note("");
                progress.audit(job.name() + " was interrupted, because its console stopped");
                save(List.of());
                stored.release();
                return;
            }
            progress.end(state, indexer.now());
            save(List.of());
            if (job.action() == Action.REDRIVE) {
                patiently(() -> log.items(0, 1))
                        .forEach(first -> RedriveReport.logEnd(first.actor(), first.source(), saved));
            }
            if (state == JobState.DONE || state == JobState.STOPPED) {
                followToTheEnd();
            }
        } catch (LeaseLostException | JournalUnavailableException e) {
            // Whoever has the job next goes on from the last checkpoint.
        } finally {
            followers.clear();
            ended.complete(null);
        }
    }

    private JobState attempt() {
        try {
            return work();
        } catch (LeaseLostException e) {
            throw e;
        } catch (RuntimeException e) {
            progress.note(halted.isDone() ? "" : FailuresMessage.report("a bulk job", e));
            return halted.isDone() ? JobState.CANCELLED : JobState.FAILED;
        }
    }

    private JobState work() {
        if (continued && job.isResend()) {
            indexer.refresh(INDEX_PATIENCE); // tells the messages that come back from those that were there
            patiently(() -> log.unsettled(ResendFollower.MOST_FOLLOWED)).forEach(item -> follower(item).adopt(item));
        }
        // With a rate limit, a batch takes about a second, so that every server sees the progress.
        int size = job.perSecond() == 0 ? BATCH : (int) Math.max(1, Math.min(BATCH, job.perSecond()));
        JobState state = JobState.RUNNING;
        while (state == JobState.RUNNING) {
            List<JobItem> batch = patiently(() -> log.items(progress.next(), size));
            if (batch.isEmpty()) {
                return JobState.DONE;
            }
            if (halted.isDone()) {
                return JobState.CANCELLED;
            }
            if (keepsMessages()) {
                batch = TrashMark.describe(batch, this::session);
            }
            save(batch);
            state = process(batch);
        }
        return state;
    }

    private boolean keepsMessages() {
        return !job.keep().isZero();
    }

    private JobState process(List<JobItem> batch) {
        for (JobItem item : batch) {
            if (item.isMissing()) {
                progress.gone(item);
                continue;
            } else if (!item.refusal().isEmpty()) {
                progress.refused(item, item.refusal());
                continue;
            }
            if (job.isResend() && !halted.isDone()) {
                ResendFollower follower = follower(item);
                follower.lookIfDue();
                if (follower.verdict().isPresent() || follower.mustWait()) {
                    return await(follower); // the rest of the batch is announced again afterwards
                }
            }
            QueueSession session = session(item);
            if (halted.isDone() || !transfer(item, session)) {
                return JobState.CANCELLED;
            }
        }
        return JobState.RUNNING;
    }

    private JobState await(ResendFollower follower) {
        follower.beginWait();
        progress.note(follower.note());
        save(List.of());
        while (follower.verdict().isEmpty() && follower.mustWait()) {
            if (Indexer.await(halted, ResendFollower.POLL)) {
                return JobState.CANCELLED;
            }
            follower.lookWhileWaiting();
            saveNews();
        }
        progress.note(follower.verdict().orElseGet(follower::note));
        return follower.verdict().isPresent() ? JobState.STOPPED : JobState.RUNNING;
    }

    private void followToTheEnd() {
        followers.values().forEach(ResendFollower::beginWait);
        try {
            while (followers.values().stream().anyMatch(ResendFollower::expectsNews)
                    && !Indexer.await(halted, ResendFollower.POLL)) {
                followers.values().forEach(ResendFollower::lookIfDue);
                saveNews();
            }
            if (status().waiting() > 0) {
                save(List.of()); // the time of the last look, at which these still waited
            }
        } catch (PortRefusedException queueUnreachable) {
            saveNews(); // the rest stay counted as waiting
        }
    }

    /** Returns false if the job was halted first. */
    private boolean transfer(JobItem item, QueueSession session) {
        TransferResult result;
        try {
            result = send(item, session);
        } catch (PortRefusedException e) {
            progress.inDoubt(item);
            throw new PortRefusedException("Queue " + item.source() + ", message " + item.name() + ": "
                    + e.getMessage());
        }
        switch (result.status()) {
            case DONE -> {
                progress.done(item);
                if (job.isResend()) {
                    follower(item).sent(item);
                } else if (job.action() == Action.REDRIVE) {
                    report.redriven(item);
                }
                if (!job.dryRun()) {
                    removeFromIndex(item);
                    tellPort(item, session);
                }
            }
            case GONE -> {
                if (progress.gone(item) && job.isResend()) {
                    follower(item).adopt(item);
                }
                removeFromIndex(item);
            }
            case REFUSED -> progress.refused(item,
                    keepsMessages() ? TrashQueues.withCure(item.target(), result.reason()) : result.reason());
            case CANCELLED -> {
                return false;
            }
        }
        return true;
    }

    private TransferResult send(JobItem item, QueueSession session) {
        Transfer transfer = item.transfer(job.action(), job.dryRun(), progress.operator());
        if (job.action() == Action.UNDO && item.descriptor().isPresent()) {
            return session.trash().moveAs(transfer, item.descriptor().get());
        } else if (!keepsMessages() || item.target().isEmpty()) { // 0.13.0 had no target behind a wrapped adapter
            return session.transfer(transfer);
        }
        return item.descriptor().isPresent() ? session.trash().moveAs(transfer, TrashMark.of(job.id(), item))
                : new TransferResult(TransferResult.Status.GONE, "");
    }

    /** The port may wait at this message, and its page says what has become of the one that stopped it. */
    private void tellPort(JobItem item, QueueSession session) {
        if (job.total() > 1) {
            return;
        }
        String input = route(item).input();
        if (job.action() == Action.DELETE && item.source().equals(input)) {
            session.noteHandled(item.messageId(), "was deleted from queue " + input, progress.operator());
        } else if (job.action() == Action.UNDO && item.target().equals(input)) {
            session.noteHandled(item.messageId(), "was brought back to the end of queue " + input, progress.operator());
        }
    }

    private void removeFromIndex(JobItem item) {
        MessageIndex index = indexer.index();
        index.numberOf(item.queueKey(), item.name()).ifPresent(index::remove);
    }

    private QueueSession session(JobItem item) {
        return sessions.of(route(item));
    }

    private PortRoute route(JobItem item) {
        return routes.computeIfAbsent(List.of(item.actor(), item.queueKey()),
                any -> context.ports().route(item.actor(), item.queueKey()));
    }

    private ResendFollower follower(JobItem item) {
        return followers.computeIfAbsent(List.of(item.target(), route(item).sessionKey()), any ->
                new ResendFollower(item.target(), progress, new ResendEvidence(item, route(item).wrapped(),
                        session(item), job.started(), context), indexer::now));
    }

    private void saveNews() {
        if (progress.hasNews()) {
            save(List.of());
        }
    }

    private void save(List<JobItem> coming) {
        Checkpoint checkpoint = progress.checkpoint(coming, indexer.now());
        if (!patiently(() -> log.save(checkpoint))) {
            throw new LeaseLostException();
        }
        saved = checkpoint.position();
        savedAt = indexer.now();
    }

    /** Waits out an outage of the database, also after a cancel: else another server would go on with the job. */
    private <T> T patiently(Supplier<T> call) {
        for (boolean first = true;; first = false) {
            try {
                return call.get();
            } catch (JournalUnavailableException down) {
                if (first) {
                    JobMessage.WAITING.log(job.id(), down.sentence().whole());
                }
                if (Indexer.await(suspended, RETRY) || Thread.currentThread().isInterrupted()) {
                    throw new LeaseLostException();
                }
            }
        }
    }
}
