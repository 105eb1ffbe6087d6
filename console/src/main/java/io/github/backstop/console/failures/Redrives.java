// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.deadletters.RedriveSelection;
import io.github.backstop.console.deadletters.RedriveWish;
import io.github.backstop.console.jmx.PortRefusedException;
import java.util.List;
import java.util.Optional;
import javax.management.openmbean.CompositeData;

/** Runs redrives as jobs, one for each port, and shows one that was started through a port's MXBean as well. */
public record Redrives(DeadLetters letters, BulkJobs jobs) {

    /** @param state NONE, RUNNING, DONE, CANCELLED or FAILED */
    public record Progress(String state, int seen, int matched, int redriven, int refused, String lastRefusal) {
        static Progress of(CompositeData data) {
            return new Progress((String) data.get("state"), (Integer) data.get("seen"), (Integer) data.get("matched"),
                    (Integer) data.get("redriven"), (Integer) data.get("refused"), (String) data.get("lastRefusal"));
        }

        static Progress of(RedriveJob redrive) {
            JobStatus job = redrive.job();
            JobState state = job.state() == JobState.INTERRUPTED ? JobState.FAILED : job.state();
            return new Progress(state.name(), redrive.seen(), job.total(), job.done(), job.refused(),
                    job.refused() > 0 ? job.note() : "");
        }

        boolean isRunning() {
            return state.equals("RUNNING");
        }
    }

    /** Returns a sentence. A dry run has ended by then. */
    public String start(String port, RedriveWish wish, Requester requester) {
        if (!wish.dryRun()) {
            Optional<RedriveSelection> selected = letters.select(port, wish);
            if (selected.isPresent() ? progress(port).isRunning() : job(port, JobState.RUNNING).isPresent()) {
                throw new PortRefusedException("a redrive is under way; cancel it, or wait for its end");
            } else if (selected.isPresent()) {
                RedriveMessage.BEGINS.log(port, requester.name(), selected.get().queue(),
                        wish.filter().isEmpty() ? "all" : wish.filter());
                return "begun: dead letters are being sent back by job "
                        + jobs.redrive(port, selected.get(), wish.perSecond(), requester).id();
            }
        }
        return letters.redrive(port, wish, requester.name());
    }

    public Progress progress(String port) {
        CompositeData data = letters.progress(port);
        Progress ofPort = Progress.of(data);
        long began = data.containsKey("began") ? (Long) data.get("began") : 0; // an earlier adapter does not say
        return ofPort.isRunning() ? ofPort : jobs.lastRedrive(port)
                .filter(last -> last.job().state() == JobState.RUNNING || last.job().started().toEpochMilli() >= began)
                .map(Progress::of).orElse(ofPort);
    }

    /** Returns a sentence. */
    public String cancel(String port, Requester requester) {
        Optional<JobStatus> job = job(port, JobState.RUNNING, JobState.INTERRUPTED);
        if (job.isEmpty()) {
            return letters.cancel(port, requester.name());
        }
        jobs.cancel(job.get().id(), requester);
        RedriveMessage.CANCELLED.log(port, requester.name());
        return "it ends after the message that is on its way";
    }

    private Optional<JobStatus> job(String port, JobState... states) {
        return jobs.lastRedrive(port).map(RedriveJob::job).filter(job -> List.of(states).contains(job.state()));
    }
}
