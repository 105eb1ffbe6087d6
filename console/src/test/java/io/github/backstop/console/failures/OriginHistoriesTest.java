// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import jakarta.jms.TextMessage;
import jakarta.resource.ResourceException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Generated histories on real ports. Messages are sent, copied, fail, succeed, are moved and are resent. One consumer
 * runs at a time, so the test knows where each failed message came from. Two deployments, one after the other, stand
 * for two servers. Each has ports on ORDERS and REFUNDS, and a subscription of its own. An application without Backstop
 * reads RETURNS and a third subscription.
 */
class OriginHistoriesTest extends Incident {
    private static final List<String> QUEUES = List.of("ORDERS", "REFUNDS", "RETURNS");
    /** Favours the ports, so that many messages fail on both. */
    private static final List<String> TARGETS = List.of("ORDERS", "ORDERS", "REFUNDS", "REFUNDS", "RETURNS");
    private static final List<String> PORTS = List.of("LP.ORDERS", "LP.REFUNDS", "LP.NEWS");
    private static final List<String> SERVERS = List.of("north", "south");

    private enum Route { JOB, PORT, JMX }

    /** @param destination the queue in jms.Dst; empty if there is none */
    private record Sent(String destination, boolean ownCorrelationId) { }

    private record Failed(int number, String origin) { }

    /** One for each failed delivery that a journal has. */
    private record Entry(String journal, String messageId, Failed failure) { }

    private final List<Sent> sent = new ArrayList<>();
    private final Map<String, String> backoutQueues = new LinkedHashMap<>();
    private final Map<String, String> subscriptions = new LinkedHashMap<>();
    private final Map<String, Failed> failed = new HashMap<>();
    /** The journal that has the latest failure of each listed message. */
    private final Map<String, String> recordedIn = new HashMap<>();
    private final List<Entry> entries = new CopyOnWriteArrayList<>();
    private final Set<Integer> movedOrCopied = new HashSet<>();
    private final Map<String, Integer> outcomes = new TreeMap<>();
    private final List<String> faults = new ArrayList<>();
    private Random random;
    private Copies copies;
    private String journalName = "";
    private String server;

    @Test
    @Tag("console")
    void aShortHistory() throws Exception {
        play(1, "SHARED SHARED SHARED BOQ", true, 2, 8);
    }

    @ParameterizedTest
    @CsvSource({"2, SHARED SHARED OTHER BOQ, true", "3, BOQ SHARED SHARED SHARED, false",
        "4, BOQ SHARED SHARED OTHER, true", "5, SHARED SHARED SHARED SHARED, true",
        "6, BOQ OTHER SHARED SHARED, false"})
    @Tag("console")
    void longHistories(long seed, String layout, boolean sharedJournal) throws Exception {
        play(seed + Long.getLong("backstop.seed", 0), layout, sharedJournal, 5, 14);
    }

    /** @param layout the backout queues of the three queues, and of the topic */
    private void play(long seed, String layout, boolean sharedJournal, int rounds, int sends) throws Exception {
        random = new Random(seed);
        copies = new Copies(sender);
        define(List.of(layout.split(" ", -1)));
        for (int round = 0; round < rounds; round++) {
            server = SERVERS.get(round % 2);
            if (!sharedJournal) {
                journalName = server;
                restartConsole(Files.createDirectories(directory.resolve(server)), directory);
            }
            for (int count = 0; count < sends; count++) {
                send();
            }
            for (String port : PORTS) {
                consume(port);
            }
            consumeWithoutBackstop("RETURNS");
            consumeWithoutBackstop(subscriptions.get("plain"));
            operate();
            Stream.of("ORDERS", "REFUNDS", "NEWS").forEach(this::undeploy);
        }
        System.out.println("Seed " + seed + ": " + outcomes);
        assertThat(faults).as("seed %d: %s", seed, outcomes).isEmpty();
        assertThat(outcomes).containsKeys("returned", "refused");
    }

    private void define(List<String> layout) throws MQException {
        for (String queue : QUEUES) {
            backoutQueues.put(queue, layout.get(QUEUES.indexOf(queue)));
            queueManager.mqsc("ALTER QLOCAL(%s) BOTHRESH(2) BOQNAME(%s)".formatted(queue, backoutQueues.get(queue)));
        }
        queueManager.mqsc("""
                DEFINE QMODEL(NEWS.MODEL) DEFTYPE(PERMDYN) BOTHRESH(2) BOQNAME(%s)
                DEFINE TOPIC(NEWS) TOPICSTR('NEWS') MDURMDL(NEWS.MODEL)
                """.formatted(layout.get(3)));
        for (String name : List.of("north", "south", "plain")) {
            subscriptions.put(name, copies.subscribe("NEWS", name));
            backoutQueues.put(subscriptions.get(name), layout.get(3));
        }
    }

    private void send() throws MQException {
        int number = sent.size();
        boolean jms = random.nextInt(3) > 0;
        boolean published = random.nextInt(3) == 0;
        String queue = any(TARGETS);
        sent.add(new Sent(jms && !published ? queue : "", jms && random.nextInt(4) == 0));
        String fields = "<Dst>" + (published ? "topic://NEWS" : "queue:///" + queue) + "</Dst>"
                + (sent.get(number).ownCorrelationId() ? "<Cid>4711</Cid>" : "");
        String format = any(List.of("MQSTR", "MQSTR", ""));
        byte[] body = (number + " ".repeat(random.nextInt(6) == 0 ? 100_000 : 9)).getBytes(StandardCharsets.UTF_8);
        MQMessage message = jms ? Copies.jms(fields, format, body) : Sender.message(format, 1208, body);
        if (published && random.nextBoolean()) {
            sender.publish("NEWS", message);
        } else if (published) { // as from a queue manager that gives all copies one MsgId
            for (String subscription : subscriptions.values()) {
                message.correlationId = Copies.id(subscription.substring(subscription.lastIndexOf('.')));
                copies.put(subscription, message, number);
            }
        } else {
            copies.put(queue, message, number);
            if (random.nextBoolean()) { // as from a streaming queue
                copies.put(any(TARGETS.stream().filter(other -> !other.equals(queue)).toList()), message, number);
                movedOrCopied.add(number);
            }
        }
    }

    private String queueOf(String port) {
        return port.equals("LP.NEWS") ? subscriptions.get(server) : port.substring("LP.".length());
    }

    private void consume(String port) throws ResourceException {
        String name = port.substring("LP.".length());
        activate(name, name, spec -> {
            spec.setMaximumRetries("-1");
            if (name.equals("NEWS")) {
                subscribe(spec, "NEWS", server);
            } else {
                spec.setFailureDetails(String.valueOf(random.nextBoolean()));
            }
        }, (message, transaction) -> {
            if (random.nextInt(6) > 0) {
                String body = message instanceof TextMessage text ? text.getText()
                        : new String(message.getBody(byte[].class), StandardCharsets.UTF_8);
                entries.add(new Entry(journalName, message.getJMSMessageID(),
                        new Failed(Integer.parseInt(body.strip()), queueOf(port))));
                throw new IllegalStateException("sold out");
            }
        });
        ListenerPortMXBean control = Ports.awaitState(port, "STARTED");
        awaitDepth(queueOf(port), 0);
        control.stop();
        Ports.awaitState(port, "STOPPED");
        noteArrivals(queueOf(port)).forEach(id -> recordedIn.put(id, journalName));
    }

    private void consumeWithoutBackstop(String queue) throws MQException {
        while (depth(queue) > 0) {
            MQMessage message = copies.take(queue);
            if (random.nextBoolean()) {
                copies.putUnchanged(backoutQueues.get(queue), message);
            }
        }
        noteArrivals(queue);
    }

    private List<String> noteArrivals(String origin) {
        List<String> ids = new ArrayList<>();
        contents.browseQueue(new QueueRange("LP.ORDERS", backoutQueues.get(origin), "", 0), 8, message -> {
            int number = Integer.parseInt(new String(message.bytes(), StandardCharsets.UTF_8).strip());
            if (failed.putIfAbsent(message.id(), new Failed(number, origin)) == null) {
                ids.add(message.id());
            }
        }, OPERATOR);
        return ids;
    }

    private List<FailedMessage> rows() {
        journal.flush();
        messages.forgetCauses();
        return list(MessageQuery.ALL).stream().sorted(Comparator
                .comparingInt((FailedMessage row) -> failed.get(row.id()).number())
                .thenComparing(row -> failed.get(row.id()).origin())).toList();
    }

    private void operate() {
        rows().stream().filter(row -> random.nextInt(10) == 0).map(FailedMessage::messageId).forEach(id -> {
            journal.erase(id, "olga");
            entries.removeIf(entry -> entry.journal().equals(journalName) && entry.messageId().equals(id));
            recordedIn.entrySet().removeIf(one -> one.getValue().equals(journalName) && one.getKey().startsWith(id));
        });
        for (FailedMessage row : rows()) {
            int choice = random.nextInt(8);
            if (choice < 2) {
                run(request(Action.MOVE, ids(List.of(row)), any(TARGETS)));
                movedOrCopied.add(failed.get(row.id()).number());
            } else if (choice < 7) {
                resend(row, choice < 5 ? Route.JOB : choice < 6 ? Route.PORT : Route.JMX);
            }
        }
    }

    private void resend(FailedMessage row, Route route) {
        Map<String, Integer> before = new HashMap<>();
        backoutQueues.keySet().forEach(queue -> before.put(queue, depth(queue)));
        String origin = failed.get(row.id()).origin();
        // The wrong ports are asked first.
        List<String> ports = PORTS.stream().filter(port -> backoutQueues.get(queueOf(port)).equals(row.queue()))
                .sorted(Comparator.comparing(port -> queueOf(port).equals(origin))).toList();
        for (String port : route == Route.JOB ? List.of("") : ports) {
            try {
                switch (route) {
                    case JOB -> run(request(Action.RESEND, ids(List.of(row)), ""));
                    case PORT -> jobs.resendOfPort(port, "BACKOUT", row.id(), OPERATOR);
                    case JMX -> new PortDirectory(MBEANS).port(port)
                            .handleMessage("resend", "BACKOUT", row.id(), "olga");
                }
                break;
            } catch (PortRefusedException refusal) {
                assertThat(refusal.getMessage()).containsAnyOf("origin", "it came from", "it was sent to");
            }
        }
        judge(row, route, before.keySet().stream().filter(queue -> depth(queue) > before.get(queue)).findAny());
    }

    private void judge(FailedMessage row, Route route, Optional<String> reached) {
        Failed truth = failed.get(row.id());
        boolean recorded = route != Route.JMX && journalName.equals(recordedIn.get(row.id()));
        boolean shared = Collections.frequency(backoutQueues.values(), row.queue()) > 1;
        String outcome = "returned";
        if (reached.isEmpty()) {
            outcome = recorded && !shared ? "wrongly refused" : "refused";
        } else if (!reached.get().equals(truth.origin())) {
            outcome = shared && !recorded && isStatedLimit(truth.number(), route, reached.get()) ? "stated limit"
                    : "wrongly routed";
            movedOrCopied.add(truth.number());
        }
        outcomes.merge(outcome, 1, Integer::sum);
        if (outcome.startsWith("wrongly")) {
            faults.add("%s by %s to %s: %s, %s, recorded=%s".formatted(outcome, route, reached, truth,
                    sent.get(truth.number()), recorded));
        }
    }

    /** The limits in actions.md. */
    private boolean isStatedLimit(int number, Route route, String reached) {
        Sent message = sent.get(number);
        boolean failedThere = route != Route.JMX && entries.stream().anyMatch(entry ->
                entry.journal().equals(journalName) && entry.failure().equals(new Failed(number, reached)));
        boolean toSubscriber = subscriptions.containsValue(reached);
        return (movedOrCopied.contains(number) && (failedThere || message.destination().equals(reached)))
                || (toSubscriber && message.ownCorrelationId() && failedThere);
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
