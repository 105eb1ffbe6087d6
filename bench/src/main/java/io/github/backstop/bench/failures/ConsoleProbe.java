// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.bench.inflow.Inflow;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.JobRequest;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.MessageQuery;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.Selection;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.journal.JournalRecorder;
import io.github.backstop.ra.BackstopActivationSpec;
import jakarta.resource.ResourceException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A JVM with a port, the journal and the console's services, but not the queue manager. It answers each line of its
 * input with one figure. Arguments: the queue manager's TCP port, the number of messages and a directory.
 */
public final class ConsoleProbe {
    static final Requester OPERATOR = new Requester("bench", true);
    private static final int CAUSES = 3;
    private static final int BATCH = 500;
    private static final int PAGE = 50;
    private static final Duration SLICE = Duration.ofMillis(200);

    private final AtomicLong secondsAhead = new AtomicLong();
    private final Instant start = Instant.now();
    private final int count;
    private final FailureServices services;
    private final FailedMessages messages;
    private final SearchProbe allQueues;
    private int searches;

    private ConsoleProbe(int tcpPort, int count, Journal journal, Path directory)
            throws MQException, IOException, ResourceException {
        this.count = count;
        // The clock stands still unless a figure moves it, so each figure either checks the queues or does not.
        services = new FailureServices(ManagementFactory.getPlatformMBeanServer(), journal, directory,
                () -> start.plusSeconds(secondsAhead.get()));
        messages = services.messages();
        allQueues = new SearchProbe(messages, new Fleet(ManagementFactory.getPlatformMBeanServer(), journal.database()),
                tcpPort, count);
    }

    public static void main(String[] arguments) throws IOException, MQException, ResourceException {
        int count = Integer.parseInt(arguments[1]);
        Path directory = Path.of(arguments[2]);
        int tcpPort = Integer.parseInt(arguments[0]);
        BackstopActivationSpec spec = spec(tcpPort, "IN" + count);
        try (Journal journal = Journal.inDirectory(directory, ManagementFactory.getPlatformMBeanServer());
                Inflow _ = Inflow.behindPort(spec, message -> { }, true)) {
            fill(spec, count, journal);
            ConsoleProbe probe = new ConsoleProbe(tcpPort, count, journal, directory);
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
                    .forEach(line -> System.out.println(probe.measure(Figure.valueOf(line))));
            probe.services.close();
            probe.allQueues.close();
        }
    }

    static BackstopActivationSpec spec(int tcpPort, String queue) {
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.setHostName("127.0.0.1");
        spec.setPort(String.valueOf(tcpPort));
        spec.setQueueName(queue);
        return spec;
    }

    static MQMessage order(int number, int padding) throws IOException {
        MQMessage message = new MQMessage();
        message.format = CMQC.MQFMT_STRING;
        message.persistence = CMQC.MQPER_PERSISTENT;
        message.writeString("{\"note\":\"" + "x".repeat(padding) + "\",\"order\":\"ORD-" + number + "\"}");
        return message;
    }

    private static void fill(BackstopActivationSpec spec, int count, Journal journal) throws MQException, IOException {
        MQQueueManager connection = new MqConnector(Map.of("connectionNameList", "127.0.0.1(" + spec.getPort() + ")"))
                .baseConnection();
        MQQueue queue = connection.accessQueue("BOQ" + count, CMQC.MQOO_OUTPUT);
        JournalRecorder recorder = new JournalRecorder(ManagementFactory::getPlatformMBeanServer);
        for (int i = 0; i < count; i++) {
            MQMessage message = order(i, 6000);
            queue.put(message);
            FailureCause cause = new FailureCause("shop.Problem" + i % CAUSES, "could not book",
                    "shop.OrderBean.onMessage(OrderBean.java:3)");
            recorder.failed(spec.getListenerPort(), spec.getQueueName(), "shop.OrderBean", new FailedDelivery(
                    "ID:" + HexFormat.of().formatHex(message.messageId), 1, cause, Instant.now()));
            if (i % BATCH == BATCH - 1 || i == count - 1) {
                until(journal::flush);
            }
        }
        connection.disconnect();
    }

    private double measure(Figure figure) {
        return switch (figure) {
            case INDEX -> millis(() -> until(() -> !messages.overview().freshness().indexing()));
            case OVERVIEW -> average(() -> expect(count, messages.overview().total()));
            case GROUPS -> average(() -> expect(CAUSES, messages.groups("").groups().size()));
            case PAGE -> average(this::firstPage);
            case CHECKED_PAGE -> millis(() -> {
                secondsAhead.addAndGet(3);
                firstPage();
            });
            case SEARCH -> millis(this::search);
            case SEARCH_ALL -> millis(allQueues::searchAll);
            case FIRST_ANSWER -> millis(allQueues::firstAnswer);
            case TRIPS_ALONE -> allQueues.roundTrips(false);
            case TRIPS_BESIDE_SEARCH -> allQueues.roundTrips(true);
            case RESEND -> millis(this::resend);
            case HEAP -> {
                System.gc();
                yield ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6;
            }
        };
    }

    private void firstPage() {
        expect(Math.min(count, PAGE), messages.page(MessageQuery.ALL, "", PAGE, OPERATOR).messages().size());
    }

    private void search() {
        MessageQuery query = MessageQuery.ALL.withContent("", "ORD-" + (count - ++searches) + '"', "");
        until(() -> messages.page(query, "", PAGE, OPERATOR).search().orElseThrow().state() != JobState.RUNNING);
        expect(1, messages.page(query, "", PAGE, OPERATOR).total());
    }

    private void resend() {
        String job = services.jobs().start(new JobRequest(Action.RESEND,
                new Selection.Matching(MessageQuery.ALL, Optional.empty()), "", Figure.RESENT, 0, false, false),
                OPERATOR).id();
        until(() -> services.jobs().status(job).state() != JobState.RUNNING);
        expect(Math.min(count, Figure.RESENT), services.jobs().status(job).done());
    }

    /** In microseconds. */
    private static double average(Runnable request) {
        double total = 0;
        int calls = 0;
        for (; total < SLICE.toMillis(); calls++) {
            total += millis(request);
        }
        return 1000 * total / calls;
    }

    private static double millis(Runnable work) {
        long begin = System.nanoTime();
        work.run();
        return (System.nanoTime() - begin) / 1e6;
    }

    static void until(BooleanSupplier condition) {
        Instant deadline = Instant.now().plus(Duration.ofMinutes(10));
        while (!condition.getAsBoolean()) {
            if (Instant.now().isAfter(deadline)) {
                throw new IllegalStateException("no result within ten minutes");
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    static void expect(long expected, long actual) {
        if (expected != actual) {
            throw new IllegalStateException("expected " + expected + ", but got " + actual);
        }
    }
}
