// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.port.management.RedriveJobsMXBean;
import io.github.backstop.port.management.RedriveMessage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** Keeps each port to one redrive at a time, and shows its jobs to the port's own MXBean. Thread safe. */
final class RedriveJobs implements RedriveJobsMXBean, AutoCloseable {
    private final BulkJobs jobs;
    private final StoredJobs stored;
    private final LocalJobs local;
    private final MBeanServer server;
    private final ObjectName name;
    private final Set<String> starting = ConcurrentHashMap.newKeySet();

    private record Redrive(JobDefinition job, JobPosition at) {
        boolean isRunning() {
            return at.state() == JobState.RUNNING;
        }
    }

    RedriveJobs(BulkJobs jobs, StoredJobs stored, LocalJobs local, MBeanServer server) {
        this.jobs = jobs;
        this.stored = stored;
        this.local = local;
        this.server = server;
        try {
            name = new ObjectName(NAME + System.nanoTime());
            server.registerMBean(new StandardMBean(this, RedriveJobsMXBean.class, true), name);
        } catch (JMException e) {
            throw new IllegalStateException("cannot register the console's MXBean for redrives", e);
        }
    }

    /** Starts or resumes a job, unless the port or any server is redriving. From now on the port itself refuses. */
    JobStatus alone(String port, Supplier<JobStatus> start) {
        if (!starting.add(port)) {
            throw new PortRefusedException(RedriveMessage.UNDER_WAY);
        }
        try {
            if (new DeadLetters(server).progress(port).getState().equals("RUNNING")) {
                throw new PortRefusedException(RedriveMessage.UNDER_WAY);
            }
            return start.get();
        } finally {
            starting.remove(port);
        }
    }

    /** As in the port's own redrive, a message counts as matched only once its turn has come. */
    @Override
    public Progress last(String port) {
        return find(port).map(last -> new Progress(
                (last.at().state() == JobState.INTERRUPTED ? JobState.FAILED : last.at().state()).name(),
                last.at().seen(), last.at().handled(), last.at().done(), last.at().refused(), last.at().lastRefusal(),
                last.job().started().toEpochMilli())).orElse(null);
    }

    @Override
    public boolean runsHere(String port) {
        return starting.contains(port) || here(port).anyMatch(Redrive::isRunning);
    }

    @Override
    public boolean cancel(String port, String operator) {
        Optional<Redrive> open = find(port)
                .filter(last -> last.isRunning() || last.at().state() == JobState.INTERRUPTED);
        try {
            open.ifPresent(last -> jobs.cancel(last.job().id(), new Requester(Objects.toString(operator, ""), true)));
        } catch (JournalUnavailableException down) {
            throw new IllegalStateException(down.getMessage()); // a JMX client does not have our classes
        }
        return open.isPresent();
    }

    private Optional<Redrive> find(String port) {
        Map<String, Redrive> known = new HashMap<>();
        here(port).forEach(redrive -> known.put(redrive.job().id(), redrive));
        try {
            stored.lastRedrive(port).ifPresent(job -> known.putIfAbsent(job.id(),
                    new Redrive(job.definition(), job.position())));
        } catch (JournalUnavailableException down) {
            // This server's own jobs must stay within reach of a cancel.
        }
        return known.values().stream()
                .max(Comparator.comparing(Redrive::isRunning).thenComparing(redrive -> redrive.job().started()));
    }

    private Stream<Redrive> here(String port) {
        return local.all().stream().filter(job -> job.definition().isRedriveOf(port))
                .map(job -> new Redrive(job.definition(), job.position()));
    }

    @Override
    public void close() {
        try {
            server.unregisterMBean(name);
        } catch (JMException ignored) {
            // somebody else has removed it
        }
    }
}
