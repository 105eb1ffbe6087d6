// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

import static io.github.backstop.bench.failures.ConsoleProbe.OPERATOR;
import static io.github.backstop.bench.failures.ConsoleProbe.expect;
import static io.github.backstop.bench.failures.ConsoleProbe.until;

import com.ibm.mq.MQException;
import io.github.backstop.bench.inflow.Inflow;
import io.github.backstop.console.deadletters.RedriveWish;
import io.github.backstop.console.failures.JobRequest;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.MessageQuery;
import io.github.backstop.console.failures.QueueRange;
import io.github.backstop.console.failures.Selection;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.dlq.QueueWork;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.ra.BackstopActivationSpec;
import jakarta.resource.ResourceException;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Reader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * A JVM with a stopped port, the journal and the console's services. Each line of its input has a {@link BulkStep} and
 * a number of messages, and is answered with the milliseconds that it took. Arguments: a TCP port and a directory.
 */
public final class BulkProbe {
    private static final MBeanServer JMX = ManagementFactory.getPlatformMBeanServer();
    private static final Selection ALL = new Selection.Matching(MessageQuery.ALL, Optional.empty());
    private static final Duration RARE_POLL = Duration.ofMillis(200);
    /** Messages that take longer than one such poll at 2 ms. */
    private static final int LAST_BATCHES = 150;

    private interface Work {
        void run() throws IOException;
    }

    private final AtomicLong secondsAhead = new AtomicLong();
    private final AtomicLong delivered;
    private final String port;
    private final Journal journal;
    private final FailureServices services;
    private final PlainLoops plain;
    private final Path file;
    private String delete = "";

    private BulkProbe(String port, AtomicLong delivered, Journal journal, PlainLoops plain, Path directory) {
        this.port = port;
        this.delivered = delivered;
        this.journal = journal;
        this.plain = plain;
        file = directory.resolve("export");
        services = new FailureServices(JMX, journal, directory, () -> Instant.now().plusSeconds(secondsAhead.get()));
    }

    public static void main(String[] arguments) throws IOException, MQException, ResourceException, JMException {
        int tcpPort = Integer.parseInt(arguments[0]);
        Path directory = Path.of(arguments[1]);
        BackstopActivationSpec spec = ConsoleProbe.spec(tcpPort, "IN");
        spec.setInitialState("STOPPED");
        AtomicLong delivered = new AtomicLong();
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (Journal journal = Journal.inDirectory(directory, JMX); PlainLoops plain = new PlainLoops(tcpPort);
                Inflow _ = Inflow.behindPort(spec, message -> delivered.incrementAndGet(), true)) {
            BulkProbe probe = new BulkProbe(spec.getListenerPort(), delivered, journal, plain, directory);
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                String[] words = line.split(" ", 2);
                System.out.println(probe.measure(BulkStep.valueOf(words[0]), Integer.parseInt(words[1])));
            }
            probe.services.close();
        }
    }

    private double measure(BulkStep step, int count) throws IOException, MQException, JMException {
        long begin = System.nanoTime();
        switch (step) {
            case LIST -> list(count);
            case SEARCH -> search(count);
            case EXPORT -> export(count);
            case DLQ_EXPORT -> {
                try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(file))) {
                    expect(count, QueueWork.of("export", "BOQ", "", "", 0, 0).perform(plain.connection(),
                            new BufferedReader(Reader.nullReader()), out::write));
                }
            }
            case IMPORT -> {
                try (BufferedReader in = Files.newBufferedReader(file)) {
                    QueueWork work = QueueWork.of("import", "OTHER", "", "", 0, 0);
                    expect(count, work.perform(plain.connection(), in, any -> { }));
                }
            }
            case MOVE -> finish(start(Action.MOVE, "OTHER", ""), count);
            case DELETE -> delete = finish(start(Action.DELETE, "", ""), count);
            case UNDO -> finish(services.jobs().undo(delete, OPERATOR), count);
            case PURGE -> purge(count);
            case REDRIVE -> redrive(count);
            case RESEND -> finish(start(Action.RESEND, "", port), count);
            case RESEND_TO_RUNNING_PORT, CONSUME -> consume(count, step != BulkStep.CONSUME);
            case PLAIN_MOVE -> plain.move("BOQ", "OTHER", count);
            case PLAIN_BROWSE -> plain.browse("BOQ", count);
            case GO_ON -> goOn();
            case AWAIT -> {
                until(() -> latestJob().orElseThrow().state() != JobState.RUNNING);
                JobStatus end = latestJob().orElseThrow();
                expect(count, end.done() + end.inDoubt());
            }
            case HEAP -> {
                return heap(() -> {
                    export(count);
                    finish(start(Action.MOVE, "OTHER", ""), count);
                });
            }
            case HEAP_OF_LISTS -> {
                return heap(() -> {
                    redrive(count);
                    deleteByName(count);
                    finish(services.jobs().undo(delete, OPERATOR), count);
                    deleteByName(count);
                    purge(count);
                });
            }
        }
        return (System.nanoTime() - begin) / 1e6;
    }

    private void list(int count) {
        services.messages().refresh();
        until(() -> !services.messages().overview().freshness().indexing()
                && services.messages().page(MessageQuery.ALL, "", 1, OPERATOR).total() == count);
    }

    private void search(int count) {
        MessageQuery query = MessageQuery.ALL.withContent("", "ORD-" + count + ';', "");
        until(() -> services.messages().page(query, "", 1, OPERATOR).search().orElseThrow().state() == JobState.DONE);
        expect(1, services.messages().page(query, "", 1, OPERATOR).total());
    }

    private void export(int count) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            expect(count, services.contents().export(ALL, "backstop", out, OPERATOR));
        }
    }

    private JobStatus start(Action action, String target, String origin) {
        return services.jobs().start(new JobRequest(action, ALL, target, 0, 0, false, true, origin, false), OPERATOR);
    }

    private String finish(JobStatus job, int count) {
        // Each question is a query that competes with the job, so it is asked often only towards the end.
        for (JobStatus now = job; now.state() == JobState.RUNNING && count - now.done() > LAST_BATCHES;
                now = services.jobs().status(job.id())) {
            LockSupport.parkNanos(RARE_POLL.toNanos());
        }
        until(() -> services.jobs().status(job.id()).state() != JobState.RUNNING);
        expect(count, services.jobs().status(job.id()).done());
        return job.id();
    }

    private Optional<JobStatus> latestJob() {
        return services.jobs().recent().jobs().stream().findFirst();
    }

    private void goOn() {
        journal.database().transaction(connection -> Sql.update(connection,
                "update backstop_job set renewed_at = " + Sql.ago(Duration.ofMinutes(1)))); // ends the lease
        latestJob().ifPresentOrElse(job -> services.jobs().resume(job.id(), OPERATOR),
                () -> start(Action.MOVE, "OTHER", ""));
    }

    private void redrive(int count) {
        finish(services.jobs().redrive(port, new RedriveWish("", "", 0, 0, false), OPERATOR), count);
    }

    private void deleteByName(int count) {
        QueueRange all = new QueueRange(port, "BOQ", "", count);
        delete = finish(services.jobs().deleteFromQueue(all, false, OPERATOR), count);
    }

    private void purge(int count) {
        journal.database().transaction(connection -> Sql.update(connection,
                "update backstop_job set kept_until = ? where id = ?", Instant.now().minusSeconds(60), delete));
        secondsAhead.addAndGet(Duration.ofMinutes(11).toSeconds()); // the next housekeeping
        until(() -> latestJob().orElseThrow().operator().equals("Backstop"));
        finish(latestJob().orElseThrow(), count);
    }

    private void consume(int count, boolean resend) throws JMException {
        long end = delivered.get() + count;
        ObjectName name = JMX.queryNames(new ObjectName("io.github.backstop:type=ListenerPort,*"), null).iterator()
                .next();
        JMX.invoke(name, "start", null, null);
        if (resend) {
            finish(start(Action.RESEND, "", port), count);
        }
        until(() -> delivered.get() == end);
        JMX.invoke(name, "stop", null, null);
    }

    private double heap(Work work) throws IOException {
        AtomicLong most = new AtomicLong();
        ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
        Future<?> sampling = sampler.scheduleWithFixedDelay(() -> {
            System.gc();
            // Usage after the collection, because the job has allocated more by now.
            most.accumulateAndGet(ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(pool -> pool.getCollectionUsage() != null)
                    .mapToLong(pool -> pool.getCollectionUsage().getUsed()).sum(), Math::max);
        }, 0, 2, TimeUnit.SECONDS);
        try {
            work.run();
        } finally {
            sampling.cancel(false);
            sampler.shutdown();
        }
        return most.get() / 1e6;
    }
}
