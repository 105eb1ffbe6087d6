// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.JobPlan;
import io.github.backstop.console.failures.JobRequest;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.Selection;
import io.github.backstop.console.failures.index.IndexedMessage;
import io.github.backstop.console.failures.index.Indexer;
import io.github.backstop.console.failures.query.SelectedMessages;
import io.github.backstop.console.failures.query.Selector;
import io.github.backstop.console.failures.queues.PortDirectory;
import io.github.backstop.console.failures.queues.QueueSession;
import io.github.backstop.console.failures.queues.TransferResult;
import io.github.backstop.console.jmx.PortRefusedException;
import io.github.backstop.console.journal.Journal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;

/** Checks requests, runs them as jobs and remembers the recent ones. The list of jobs is guarded by this. */
public final class JobRunner implements BulkJobs, AutoCloseable {
    private static final String EDIT_PROPERTY = "backstop.messages.edit";
    private static final int MAX_RUNNING = 4;
    private static final int MAX_KEPT = 50;
    private static final int MAX_CANDIDATES = 50;

    private final Indexer indexer;
    private final Selector selector;
    private final PortDirectory ports;
    private final Journal journal;
    private final Executor threads;
    private final Map<String, BulkJob> jobs = new LinkedHashMap<>();

    public JobRunner(Indexer indexer, Selector selector, PortDirectory ports, Journal journal, Executor threads) {
        this.indexer = indexer;
        this.selector = selector;
        this.ports = ports;
        this.journal = journal;
        this.threads = threads;
    }

    @Override
    public JobPlan plan(JobRequest request, Requester requester) {
        return planFor(request, select(request, requester));
    }

    private SelectedMessages select(JobRequest request, Requester requester) {
        requester.requireOperator("resend, move or delete messages");
        return selector.select(request.selection(), requester).limit(request.most());
    }

    private JobPlan planFor(JobRequest request, SelectedMessages selected) {
        Map<String, Integer> targets = new TreeMap<>();
        Set<String> candidates = new TreeSet<>();
        int needsTarget = 0;
        for (Iterator<IndexedMessage> rows = selected.rows().iterator(); rows.hasNext();) {
            JobStep step = step(request, rows.next());
            step.check();
            if (step.needsTarget()) {
                needsTarget++;
                step.candidates().limit(MAX_CANDIDATES - candidates.size()).forEach(candidates::add);
            } else if (!step.target().isEmpty()) {
                targets.merge(step.target(), 1, Integer::sum);
            }
        }
        return new JobPlan(selected.count(), targets, needsTarget, List.copyOf(candidates), selected.asOf());
    }

    private JobStep step(JobRequest request, IndexedMessage row) {
        return JobStep.of(request, row.message(), indexer.queueOf(row));
    }

    private static void requireComplete(JobRequest request, JobPlan plan) {
        if (request.action() == JobRequest.Action.DELETE && !request.dryRun() && !request.confirmed()) {
            throw new IllegalArgumentException("Confirm that " + plan.count() + " messages are to be deleted.");
        }
        if (request.action() == JobRequest.Action.MOVE && request.target().isEmpty()) {
            throw new IllegalArgumentException("A move needs a target queue.");
        }
        if (plan.needsTarget() > 0) {
            throw new PortRefusedException("The origin of " + plan.needsTarget() + " of the messages is not known for "
                    + "certain. Name a target for them" + (plan.candidates().isEmpty() ? "."
                    : ", such as " + String.join(" or ", plan.candidates()) + "."));
        }
        if (!request.target().isEmpty() && !plan.targets().isEmpty() && !plan.targets().containsKey(request.target())) {
            throw new IllegalArgumentException("target has no effect: every message goes back to its origin. Use move "
                    + "to send messages elsewhere.");
        }
    }

    @Override
    public JobStatus start(JobRequest request, Requester requester) {
        SelectedMessages selected = select(request, requester);
        JobPlan plan = planFor(request, selected);
        requireComplete(request, plan);
        return launch(new BulkJob(new JobProgress(request, requester, plan, selected.missing(), indexer.now()),
                selected, indexer, ports, journal));
    }

    private synchronized JobStatus launch(BulkJob job) {
        if (jobs.values().stream().filter(JobRunner::isRunning).count() >= MAX_RUNNING) {
            throw new PortRefusedException(MAX_RUNNING + " jobs are running. Wait, or cancel one.");
        }
        jobs.values().removeIf(old -> jobs.size() >= MAX_KEPT && !isRunning(old));
        threads.execute(job);
        jobs.put(job.status().id(), job);
        return job.status();
    }

    private static boolean isRunning(BulkJob job) {
        return job.status().state() == JobState.RUNNING;
    }

    @Override
    public JobStatus status(String jobId) {
        return job(jobId).status();
    }

    @Override
    public synchronized List<JobStatus> list() {
        List<JobStatus> all = new ArrayList<>();
        jobs.values().forEach(job -> all.add(0, job.status()));
        return all;
    }

    @Override
    public JobStatus cancel(String jobId, Requester requester) {
        requester.requireOperator("cancel jobs");
        BulkJob job = job(jobId);
        if (isRunning(job)) {
            new AuditTrail(journal, requester, jobId).note("cancelled the job");
            job.cancel();
        }
        return job.status();
    }

    private synchronized BulkJob job(String id) {
        return Optional.ofNullable(jobs.get(id)).orElseThrow(() -> new NoSuchElementException(
                "This server has no job " + id + ". The history lists what earlier jobs did."));
    }

    @Override
    public boolean isEditEnabled() {
        return Boolean.getBoolean(EDIT_PROPERTY);
    }

    @Override
    public String editAndResend(String id, byte[] body, String target, Requester requester) {
        JobRequest request = new JobRequest(JobRequest.Action.RESEND, new Selection.Ids(List.of(id)), target, 0, 0,
                false, false);
        SelectedMessages selected = select(request, requester);
        requireComplete(request, planFor(request, selected));
        IndexedMessage row = selected.rows().findFirst().orElseThrow(() -> Selector.notFound(id));
        JobStep step = step(request, row);
        try (QueueSession session = ports.open(step.actor().route(), 0);
                AuditTrail audit = new AuditTrail(journal, requester, "")) {
            TransferResult result = step.refusal().map(why -> new TransferResult(TransferResult.Status.REFUSED, why))
                    .orElseGet(() -> session.edit(step.transfer(requester), body));
            if (result.status() == TransferResult.Status.GONE) {
                throw Selector.notFound(id);
            } else if (result.status() != TransferResult.Status.DONE) {
                throw new PortRefusedException("The message is unchanged: " + result.reason());
            }
            audit.add(row.message(), "edited and " + step.auditText());
            selected.index().remove(row.number());
            return step.target();
        }
    }

    @Override
    public synchronized void close() {
        jobs.values().stream().filter(JobRunner::isRunning).forEach(BulkJob::cancel);
    }
}
