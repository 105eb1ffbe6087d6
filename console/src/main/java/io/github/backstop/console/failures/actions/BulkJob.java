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
import io.github.backstop.port.management.TransferResult;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One run of a job. It announces a batch of messages in the audit, acts on each once, and records the outcomes with the
 * next announcement. One thread runs it; any may cancel or suspend it.
 */
final class BulkJob implements Runnable {
    private static final int BATCH = 50;
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final int RELAY_POLLS = 30;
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
    private final JobTransfers transfers;
    private final RefusingTargets refusing;
    private final CompletableFuture<Void> halted = new CompletableFuture<>();
    private final CompletableFuture<Void> suspended = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Map<List<String>, ResendFollower> followers = new HashMap<>();
    private final RedriveReport report;
    private final boolean continued;
    private boolean follows = true;
    private int outages;
    private int retriedAt = -1;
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
        transfers = new JobTransfers(job, operator, context);
        refusing = new RefusingTargets(job);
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

    /** Call it before the run. A script's many single resends must not each keep a connection for a minute. */
    void endWithoutFollowing() {
        follows = false;
    }

    boolean awaitEnd(Duration timeout) {
        return context.threads().await(ended, timeout);
    }

    void cancel() {
        cancelled = true;
        halt();
    }

    /** Ends this run after its current batch, and leaves a stored job to another server or a later start. */
    void suspend() {
        suspended.complete(null);
        halt();
    }

    private void halt() {
        halted.complete(null);
        transfers.close();
    }

    @Override
    public void run() {
        try (transfers) {
            JobState state = attempt();
            report.flush();
            indexer.expire();
            boolean interrupted = state == JobState.INTERRUPTED || state == JobState.CANCELLED;
            if (interrupted && !cancelled && log instanceof StoredJobLog stored) {
                progress.note("");
                progress.audit(job.name() + " was interrupted, because its console "
                        + (state == JobState.CANCELLED ? "stopped" : "lost touch with the journal"));
                save(List.of());
                stored.release();
                return;
            }
            progress.end(interrupted ? JobState.CANCELLED : state, indexer.now());
            save(List.of());
            if (job.action() == Action.REDRIVE) {
                patiently(() -> log.items(0, 1))
                        .forEach(first -> RedriveReport.logEnd(first.actor(), first.source(), saved));
            }
            if (follows && (state == JobState.DONE || state == JobState.STOPPED)) {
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
            try {
                if (job.keepsMessages()) {
                    batch = TrashMark.describe(batch, transfers::session);
                }
                save(batch);
                state = process(batch);
            } catch (PortRefusedException e) {
                if (!awaitRelay()) {
                    throw e;
                }
            }
        }
        return state;
    }

    /**
     * A call of another server's port fails while the database is away, and until that server has found it again.
     * Returns whether to try again. Its session then tells which messages it had moved.
     */
    private boolean awaitRelay() {
        if (!transfers.mayBeRelayed() || halted.isDone()) {
            return false;
        }
        int outagesBefore = outages;
        for (int poll = 0; poll < RELAY_POLLS && !context.threads().await(halted, RETRY); poll++) {
            patiently(() -> log.items(0, 1));
            if (transfers.reachAgain()) {
                boolean again = outages > outagesBefore || retriedAt != progress.next();
                retriedAt = progress.next();
                return again;
            }
        }
        return false;
    }

    /** Moves the announced messages. If it leaves some and returns RUNNING, those are announced again. */
    private JobState process(List<JobItem> batch) {
        int start = batch.get(0).number();
        while (progress.next() < start + batch.size()) {
            List<JobItem> rest = batch.subList(progress.next() - start, batch.size());
            JobItem item = rest.get(0);
            String refusal = refusal(item);
            if (item.isMissing()) {
                progress.notFound(item);
                continue;
            } else if (!refusal.isEmpty()) {
                progress.refused(item, refusal);
                continue;
            }
            if (job.isResend() && !halted.isDone()) {
                ResendFollower follower = follower(item);
                follower.lookIfDue();
                if (follower.verdict().isPresent() || follower.mustWait()) {
                    return await(follower);
                }
            }
            transfers.session(item); // connecting can take long, so it comes before the checks
            Optional<String> noRoom = transfers.takeRoom(item);
            if (halted.isDone()) {
                return JobState.CANCELLED;
            } else if (job.destroys() && log.hasLapsed()) {
                return JobState.INTERRUPTED; // somebody may have seen it end, so only an operator can make it go on
            } else if (!log.isConfirmed()) {
                return JobState.RUNNING;
            }
            JobState state = noRoom.isEmpty() ? send(together(rest)) : refuse(item, noRoom.get());
            if (state != JobState.RUNNING) {
                return state;
            }
        }
        return JobState.RUNNING;
    }

    private JobState await(ResendFollower follower) {
        follower.beginWait();
        progress.note(follower.note());
        save(List.of());
        while (follower.verdict().isEmpty() && follower.mustWait()) {
            if (context.threads().await(halted, ResendFollower.POLL)) {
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
                    && !context.threads().await(halted, ResendFollower.POLL)) {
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

    private String refusal(JobItem item) {
        return refusing.reason(item).orElse(item.refusal());
    }

    private List<JobItem> together(List<JobItem> rest) {
        JobItem first = rest.get(0);
        int most = job.isResend() ? Math.min(rest.size(), follower(first).room()) : rest.size();
        return transfers.together(rest.subList(0, most), item -> !item.isMissing() && refusal(item).isEmpty()
                && (!job.isResend() || item.target().equals(first.target())));
    }

    /** Returns RUNNING if the job goes on. */
    private JobState send(List<JobItem> items) {
        int recorded = 0;
        try {
            JobState state = JobState.RUNNING;
            for (TransferResult result : transfers.send(items)) {
                state = record(items.get(recorded), result); // only the last can end the job
                recorded++;
            }
            return state;
        } catch (PortRefusedException e) {
            List<JobItem> open = items.subList(recorded, items.size());
            open.forEach(progress::interrupted);
            throw new PortRefusedException("Queue " + open.get(0).source() + ", message " + open.get(0).name()
                    + (open.size() > 1 ? " and the next " + (open.size() - 1) : "") + ": " + e.getMessage());
        }
    }

    /** Returns RUNNING if the job goes on. */
    private JobState record(JobItem item, TransferResult result) {
        switch (result.status()) {
            case DONE -> done(item);
            case GONE -> {
                if (progress.mayHaveBeenTouched(item) && transfers.isInTrash(item)) {
                    progress.done(item);
                } else {
                    progress.notFound(item);
                }
                removeFromIndex(item);
            }
            case REFUSED -> {
                return refuse(item, result.reason());
            }
            case CANCELLED -> {
                return JobState.CANCELLED;
            }
        }
        return JobState.RUNNING;
    }

    private void done(JobItem item) {
        progress.done(item);
        if (job.isResend()) {
            follower(item).sent(item);
        } else if (job.action() == Action.REDRIVE) {
            report.redriven(item);
        }
        if (!job.dryRun()) {
            removeFromIndex(item);
            transfers.tellPort(item);
        }
    }

    private JobState refuse(JobItem item, String reason) {
        String why = job.keepsMessages() ? TrashQueues.withCure(item.target(), reason) : reason;
        int next = item.number() + 1;
        if (next == job.total() || !refusing.isTargetsFault(item, reason)
                || refusing.giveUp(item, why, () -> patiently(() -> log.targets(next)))) {
            progress.refused(item, why);
            return JobState.RUNNING;
        }
        progress.endAt(item, why);
        progress.note("The job has ended at a refusal, and has left its other messages untouched.");
        return JobState.FAILED;
    }

    private void removeFromIndex(JobItem item) {
        MessageIndex index = indexer.index();
        index.numberOf(item.queueKey(), item.name()).ifPresent(index::remove);
    }

    private ResendFollower follower(JobItem item) {
        PortRoute route = transfers.route(item);
        return followers.computeIfAbsent(List.of(item.target(), route.sessionKey()), any ->
                new ResendFollower(item.target(), progress, new ResendEvidence(item, route.wrapped(),
                        transfers.session(item), job.started(), context), indexer::now, context.threads()::nanos));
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
                    outages++;
                    JobMessage.WAITING.log(job.id(), down.sentence().whole());
                }
                if (context.threads().await(suspended, RETRY) || Thread.currentThread().isInterrupted()) {
                    throw new LeaseLostException();
                }
            }
        }
    }
}
