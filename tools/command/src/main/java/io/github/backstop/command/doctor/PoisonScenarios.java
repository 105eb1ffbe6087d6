// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.connector.internal.authority.Feature;
import io.github.backstop.connector.internal.authority.Resource;
import io.github.backstop.dlq.Reasons;
import io.github.backstop.port.management.ListenerPortMXBean;
import jakarta.resource.ResourceException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.JMException;

/** Plays the poison scenarios on two scratch queues, through the resource adapter and each of its consumers. */
final class PoisonScenarios {
    private static final String SUBJECT = "scratch queues";
    private static final int MAX_THRESHOLD = 10;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final List<PortKind> PORTS = List.of(new PortKind("default port", Map.of()),
            new PortKind("engine=BACKSTOP", Map.of("engine", "BACKSTOP")),
            new PortKind("non-ASF port", Map.of("nonASFTimeout", "500")));

    private final MQQueueManager manager;
    private final Map<String, String> connection;
    private final String input;
    private final String backout;

    private record PortKind(String name, Map<String, String> properties) { }

    private record Outcome(String stoppedBy, List<Integer> failedDeliveries, List<String> onInputQueue,
            List<String> onBackoutQueue) { }

    PoisonScenarios(MQQueueManager manager, Map<String, String> connection, String input, String backout) {
        this.manager = manager;
        this.connection = connection;
        this.input = input;
        this.backout = backout;
    }

    void run(AuthorityChecks authorities, Consumer<Finding> report)
            throws MQException, IOException, InterruptedException {
        List<Finding> problems = Stream.of(input, backout).flatMap(name -> unusable(name, authorities).stream())
                .toList();
        problems.forEach(report);
        if (!problems.isEmpty()) {
            return;
        }
        QueueAttributes queue = QueueAttributes.read(manager, input);
        if (!queue.backoutQueue().equals(backout) || queue.threshold() < 1 || queue.threshold() > MAX_THRESHOLD) {
            report.accept(Finding.error(SUBJECT, input + " needs BOTHRESH 1 to " + MAX_THRESHOLD + " and BOQNAME "
                    + backout, queue.alter("BOTHRESH(3) BOQNAME(" + Mqsc.quote(backout) + ")")));
            return;
        }
        for (PortKind kind : PORTS) {
            report.accept(play(kind, queue.threshold(), true));
            report.accept(play(kind, queue.threshold(), false));
        }
        report.accept(DirectReceiveCheck.run(manager, new MqConnector(connection), input));
    }

    /** A backout queue that refused the message would send it on to the real dead-letter queue. */
    private Optional<Finding> unusable(String name, AuthorityChecks authorities) {
        try {
            QueueAttributes queue = QueueAttributes.read(manager, name);
            if (queue.depth() != 0 || queue.consumers() != 0) {
                return Optional.of(Finding.error(SUBJECT, name + " must be an empty local queue that no application "
                        + "reads; no message was sent"));
            }
            if (queue.getInhibited() || queue.putInhibited() || !queue.shared() || queue.maxDepth() < 2
                    || queue.maxLength() < 4096) {
                return Optional.of(Finding.error(SUBJECT, name + " is inhibited, exclusive or too small",
                        queue.alter("GET(ENABLED) PUT(ENABLED) SHARE DEFSOPT(SHARED) MAXDEPTH(10) MAXMSGL(4096)")));
            }
            manager.accessQueue(name, CMQC.MQOO_INPUT_SHARED | CMQC.MQOO_BROWSE | CMQC.MQOO_OUTPUT
                    | CMQC.MQOO_PASS_ALL_CONTEXT).close();
            return Optional.empty();
        } catch (MQException failure) {
            return Optional.of(Finding.error(SUBJECT, name + " cannot be opened: "
                    + Reasons.describe(failure.getReason()), failure.getReason() == CMQC.MQRC_UNKNOWN_OBJECT_NAME
                    ? Mqsc.define(name, 0) : authorities.grant(Resource.INPUT, name, Feature.ACTIONS.on(Resource.INPUT))));
        }
    }

    /** With maximumRetries equal to BOTHRESH the port stops first; with one more the message is moved. */
    private Finding play(PortKind kind, int threshold, boolean stops)
            throws MQException, IOException, InterruptedException {
        ScratchMessages messages = new ScratchMessages(manager);
        messages.put(input, messages.poison());
        messages.put(input, messages.good());
        Map<String, String> properties = new HashMap<>(connection);
        properties.putAll(kind.properties());
        properties.put("destination", input);
        properties.put("maximumRetries", String.valueOf(stops ? threshold : threshold + 1));
        properties.put("recoveryRetries", "0");
        ScenarioBean bean = new ScenarioBean(messages.good());
        String stoppedBy = "";
        String reason;
        try (StandalonePort server = new StandalonePort(bean)) {
            ListenerPortMXBean port = server.start(properties);
            awaitEnd(port);
            stoppedBy = port.getStoppedBy();
            reason = port.getReason();
        } catch (ResourceException | JMException failure) {
            reason = failure.toString();
        }
        Outcome actual = new Outcome(stoppedBy, bean.failedDeliveries(), messages.remove(input),
                messages.remove(backout));
        List<Integer> counts = IntStream.rangeClosed(1, threshold).boxed().toList();
        Outcome expected = stops ? new Outcome("POISON", counts, List.of(messages.poison(), messages.good()), List.of())
                : new Outcome("", counts, List.of(), List.of(messages.poison()));
        if (!actual.equals(expected)) {
            return Finding.error(kind.name(), "expected " + expected + " but saw " + actual + ". " + reason);
        }
        return Finding.ok(kind.name(), "after " + threshold + " XA rollbacks " + (stops
                ? "maximumRetries stopped the port, and both messages kept their order"
                : "BOTHRESH moved the message, and the next one was committed"));
    }

    private void awaitEnd(ListenerPortMXBean port) throws MQException, InterruptedException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < TIMEOUT.toNanos() && !hasEnded(port)) {
            Thread.sleep(POLL.toMillis());
        }
    }

    private boolean hasEnded(ListenerPortMXBean port) throws MQException {
        return (port.getState().equals("STOPPED") && !port.getStoppedBy().isEmpty())
                || (port.getCommitted() > 0 && QueueAttributes.read(manager, backout).depth() > 0);
    }
}
