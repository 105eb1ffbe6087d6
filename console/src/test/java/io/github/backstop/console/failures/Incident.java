// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntries;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.status.RefusedPorts;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestServer;
import io.github.backstop.ra.server.Wire;
import jakarta.resource.ResourceException;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A queue manager, the adapter, a journal and the services, all real. REFUNDS and RETURNS share a backout queue. */
abstract class Incident {
    static final Requester OPERATOR = new Requester("olga", true);
    static final Requester VIEWER = new Requester("victor", false);
    static final Selection EVERYTHING = new Selection.Matching(MessageQuery.ALL, Optional.empty());
    static final MBeanServer MBEANS = ManagementFactory.getPlatformMBeanServer();

    @TempDir
    Path directory;
    EmbeddedQueueManager queueManager;
    Wire network;
    Sender sender;
    Journal journal;
    FailedMessages messages;
    MessageContents contents;
    BulkJobs jobs;
    final List<String> processed = new CopyOnWriteArrayList<>();
    volatile boolean fixed;
    /** Joins each delivery's transaction, if it is set. */
    volatile XAResource database;
    volatile Function<String, RuntimeException> failure = body -> body.startsWith("price")
            ? new ArithmeticException("no price") : new IllegalStateException("sold out");

    private final TestServer server = new TestServer();
    final BackstopResourceAdapter adapter = new BackstopResourceAdapter();
    private final Map<TestBean, BackstopActivationSpec> beans = new HashMap<>();
    private final AtomicLong secondsAhead = new AtomicLong();
    private FailureServices services;

    @BeforeEach
    void startEverything() throws MQException {
        RefusedPorts ofEarlierTests = new RefusedPorts(MBEANS);
        ofEarlierTests.list().forEach(refusal -> ofEarlierTests.remove(refusal.port()));
        queueManager = EmbeddedQueueManager.named("QM1").mqsc("""
                DEFINE QLOCAL(ORDERS) BOTHRESH(1) BOQNAME(BOQ)
                DEFINE QLOCAL(REFUNDS) BOTHRESH(1) BOQNAME(SHARED)
                DEFINE QLOCAL(RETURNS) BOTHRESH(1) BOQNAME(SHARED.ALIAS)
                DEFINE QALIAS(SHARED.ALIAS) TARGET(SHARED)
                DEFINE QLOCAL(BOQ)
                DEFINE QLOCAL(SHARED)
                DEFINE QLOCAL(ORDERS.TRASH)
                DEFINE QLOCAL(REFUNDS.TRASH)
                DEFINE QLOCAL(RETURNS.TRASH)
                DEFINE QLOCAL(OTHER)
                DEFINE QLOCAL(DLQ)
                ALTER QMGR DEADQ(DLQ)
                """).start();
        network = new Wire(queueManager.port());
        sender = new Sender(queueManager.port());
        adapter.setHostName("127.0.0.1");
        adapter.setPort(String.valueOf(network.port()));
        adapter.start(server);
        startConsole(directory, directory);
    }

    void restartConsole(Path journalDirectory, Path indexDirectory) {
        services.close();
        journal.close();
        startConsole(journalDirectory, indexDirectory);
    }

    private void startConsole(Path journalDirectory, Path indexDirectory) {
        journal = openJournal(journalDirectory);
        services = new FailureServices(MBEANS, journal, indexDirectory,
                () -> Instant.now().plusSeconds(secondsAhead.get()));
        messages = services.messages();
        contents = services.contents();
        jobs = services.jobs();
    }

    Journal openJournal(Path journalDirectory) {
        return Journal.inDirectory(journalDirectory, MBEANS);
    }

    @AfterEach
    void stopEverything() throws MQException {
        services.close();
        beans.forEach(adapter::endpointDeactivation);
        adapter.stop();
        journal.close();
        sender.close();
        network.close();
        queueManager.close();
        server.close();
    }

    ListenerPortMXBean startedPort(String queue, int maximumRetries) throws ResourceException {
        activate(queue, spec -> spec.setMaximumRetries(String.valueOf(maximumRetries)));
        return Ports.awaitState("LP." + queue, "STARTED");
    }

    void stoppedPort(String queue) throws ResourceException {
        activate(queue, spec -> spec.setInitialState("STOPPED"));
    }

    void activate(String queue, Consumer<BackstopActivationSpec> settings) throws ResourceException {
        activate(queue, queue, settings);
    }

    void activate(String name, String queue, Consumer<BackstopActivationSpec> settings) throws ResourceException {
        activate(name, queue, settings, (message, transaction) -> {
            if (database != null) {
                transaction.enlist(database);
            }
            process(message.getBody(String.class));
        });
    }

    void activate(String name, String queue, Consumer<BackstopActivationSpec> settings, TestBean.Handler handler)
            throws ResourceException {
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.setResourceAdapter(adapter);
        spec.setQueueName(queue);
        spec.setListenerPort("LP." + queue);
        settings.accept(spec);
        TestBean bean = TestBean.forgetful(name, handler);
        adapter.endpointActivation(bean, spec);
        beans.put(bean, spec);
    }

    /** Makes it a durable subscriber. */
    static void subscribe(BackstopActivationSpec spec, String topic, String name) {
        spec.setQueueName(null);
        spec.setDestinationType("jakarta.jms.Topic");
        spec.setDestination(topic);
        spec.setSubscriptionDurability("Durable");
        spec.setSubscriptionName(name);
        spec.setClientId(name);
    }

    void undeploy(String queue) {
        beans.entrySet().removeIf(bean -> {
            boolean found = queue.equals(bean.getValue().getQueueName())
                    || queue.equals(bean.getValue().getDestination());
            if (found) {
                adapter.endpointDeactivation(bean.getKey(), bean.getValue());
            }
            return found;
        });
    }

    private void process(String body) {
        if (!fixed || body.startsWith("hopeless")) {
            throw failure.apply(body);
        }
        processed.add(body);
    }

    /** Puts messages on a backout queue, with a record that each has failed on the port of that input queue. */
    void putFailed(String input, String backoutQueue, int count, IntFunction<String> body) throws MQException {
        List<MQMessage> failed = IntStream.range(0, count).mapToObj(i -> Sender.jms(input, "", body.apply(i))).toList();
        sender.put(backoutQueue, count, failed::get);
        JournalEntries entries = new JournalEntries(MBEANS, Clock.systemUTC());
        failed.forEach(message -> entries.failed("LP." + input, input,
                new MessageKey("ID:" + HexFormat.of().formatHex(message.messageId), ""), 1,
                new FailureCause("shop.Refused", "", "")));
        journal.flush();
    }

    /** The database's clock cannot be set, so the times of the purges come closer instead. */
    void advance(Duration time) {
        if (time.toHours() > 0) {
            journal.database().transaction(connection -> Sql.update(connection,
                    "update backstop_job set kept_until = kept_until - interval '" + time.toSeconds() + "' second"));
        }
        advanceThisServer(time);
    }

    void advanceThisServer(Duration time) {
        secondsAhead.addAndGet(time.toSeconds());
    }

    int depth(String queue) {
        return queueManager.queue(queue).depth();
    }

    void awaitDepth(String queue, int expected) {
        await(queue).until(() -> queueManager.queue(queue).isSettledAt(expected));
        journal.flush();
    }

    List<FailedMessage> list(MessageQuery query) {
        return list(query, OPERATOR);
    }

    List<FailedMessage> list(MessageQuery query, Requester requester) {
        messages.refresh();
        return await().until(() -> messages.page(query, "", FailedMessages.MAX_PAGE_SIZE, requester),
                page -> !page.freshness().indexing()
                        && page.search().filter(search -> search.state() != JobState.DONE).isEmpty()).messages();
    }

    List<String> bodies(String queue) {
        List<String> bodies = new ArrayList<>();
        contents.browseQueue(new QueueRange("LP.ORDERS", queue, "", 0), 100,
                content -> bodies.add(new String(content.bytes(), Charset.forName(content.charset()))), OPERATOR);
        return bodies;
    }

    static JobRequest request(Action action, Selection selection, String target) {
        return new JobRequest(action, selection, target, 0, 0, false, true);
    }

    static JobRequest resendTo(String origin, Selection selection) {
        return request(Action.RESEND, selection, "").withOrigin(origin);
    }

    static Selection ids(List<FailedMessage> rows) {
        return new Selection.Ids(rows.stream().map(FailedMessage::id).toList());
    }

    JobStatus run(JobRequest request) {
        return end(jobs.start(request, OPERATOR));
    }

    /** Leaves the queues and the tables as a delete of 0.13.0 did, which moved messages to its trash unchanged. */
    JobStatus deleteAsReleased(Selection selection, String trash, int hours) {
        // No job moves to a queue that is a port's trash.
        String setting = "backstop.messages.trashQueue";
        Optional<String> before = Optional.ofNullable(System.setProperty(setting, "ELSEWHERE"));
        JobStatus move;
        try {
            move = run(request(Action.MOVE, selection, trash));
        } finally {
            before.ifPresentOrElse(queue -> System.setProperty(setting, queue), () -> System.clearProperty(setting));
        }
        journal.database().transaction(connection -> Sql.update(connection, "update backstop_job set action = "
                + "'DELETE', targets = '', keep_seconds = ?, kept_until = ? where id = ?", hours * 3600,
                move.ended().orElseThrow().plus(Duration.ofHours(hours)), move.id()));
        return jobs.status(move.id());
    }

    JobStatus end(JobStatus job) {
        return await().until(() -> jobs.status(job.id()), status -> status.state() != JobState.RUNNING);
    }

    List<String> auditedIds(String text) {
        journal.flush();
        return journal.history(HistoryQuery.latest(HistoryQuery.MAX_LIMIT).kinds(JournalEntry.Kind.ACTION)).stream()
                .filter(entry -> entry.text().equals(text) && entry.operator().equals(OPERATOR.name()))
                .map(JournalEntry::messageId).toList();
    }
}
