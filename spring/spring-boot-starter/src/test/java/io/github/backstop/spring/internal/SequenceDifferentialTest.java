// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.Ports;
import io.github.backstop.spring.internal.SequenceListener.Container;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.connection.SingleConnectionFactory;

/**
 * Sends {@link Sequences} to listeners that run side by side, on Spring's container and then on ports. The judge has
 * one session, since more must not change a message's outcome. {@code -Dsequences.seed} and {@code -Dsequences.drawn}
 * search further.
 */
class SequenceDifferentialTest {

    private enum Setup {
        SPRING, DEFAULTS, NOT_CONSERVATIVE, PROFILE;

        Map<String, String> properties() {
            return switch (this) {
                case SPRING -> Map.of("backstop.enabled", "false");
                case DEFAULTS -> Map.of();
                case NOT_CONSERVATIVE -> Site.NOT_CONSERVATIVE;
                case PROFILE -> Map.of("backstop.profile", "production", "backstop.redelivery-delay", "10ms",
                        "backstop.conservative", "false");
            };
        }
    }

    /** @param stated the rows of the manual that apply to the message */
    private record Outcome(int calls, List<String> rows, List<String> replies, Set<String> stated) {

        Set<String> unstatedDifferences(Outcome other, List<StatedDifference> manual) {
            Set<String> differences = new HashSet<>();
            if (calls != other.calls) {
                differences.add("calls");
            }
            if (!rows.equals(other.rows)) {
                differences.add("rows");
            }
            if (!replies.equals(other.replies)) {
                differences.add("replies");
            }
            manual.stream().filter(row -> stated.contains(row.when()) || other.stated.contains(row.when()))
                    .forEach(row -> differences.removeAll(row.mayDiffer()));
            return differences;
        }
    }

    /** One listener's outcomes, in the order of the messages. */
    private record Ledger(Container container, int sessions, List<Outcome> outcomes) { }

    @Test
    @Tag("slow")
    void theKnownLossesDoNotOccur() throws Exception {
        compare(Sequences.KNOWN, List.of(Container.TRANSACTED, Container.DATABASE_MANAGER, Container.CLIENT),
                List.of(Setup.PROFILE), List.of(3));
    }

    @Test
    @Tag("spring")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void eachDifferenceInRowsRepliesOrCallsIsARowOfTheManual() throws Exception {
        compare(Sequences.all(Long.getLong("sequences.seed", 1), Integer.getInteger("sequences.drawn", 40)),
                List.of(Container.values()), List.of(Setup.DEFAULTS, Setup.NOT_CONSERVATIVE, Setup.PROFILE),
                List.of(1, 4));
    }

    private static void compare(List<String> sequences, List<Container> containers, List<Setup> setups,
            List<Integer> sessions) throws Exception {
        // A healthy message follows each, and shows what that has left behind.
        List<String> texts = sequences.stream().flatMap(steps -> Stream.of(steps, "ROW")).toList();
        List<Ledger> onSpring = run(Setup.SPRING, containers, List.of(1), texts);
        assertThat(onSpring.get(0).outcomes().get(0)).isEqualTo(
                new Outcome(2, List.of("0 call 2 step 1 ROW"), List.of("0 call 2 returned, priority 4"), Set.of()));
        List<String> faults = new ArrayList<>();
        for (Setup setup : setups) {
            boolean all = setup != Setup.DEFAULTS;
            List<StatedDifference> manual = StatedDifference.all().stream()
                    .filter(row -> all || row.withConservative()).toList();
            List<Container> onPorts = containers.stream().filter(one -> all || one.suitsConservative()).toList();
            for (Ledger ledger : run(setup, onPorts, sessions, texts)) {
                for (int number = 0; number < texts.size(); number++) {
                    Outcome right = onSpring.get(containers.indexOf(ledger.container())).outcomes().get(number);
                    Outcome outcome = ledger.outcomes().get(number);
                    Set<String> differences = outcome.unstatedDifferences(right, manual);
                    if (!differences.isEmpty()) {
                        faults.add("%s, %d sessions, %s: %s differ after %s%n  port:   %s%n  Spring: %s".formatted(
                                setup, ledger.sessions(), ledger.container(), differences, texts.get(number), outcome,
                                right));
                    }
                }
            }
        }
        assertThat(faults).withFailMessage(() -> String.join("\n", faults)).isEmpty();
    }

    private static List<Ledger> run(Setup setup, List<Container> containers, List<Integer> sessions,
            List<String> texts) throws JMSException {
        JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "", "");
        pool.setMaxConnections(100);
        JdbcTemplate database = new JdbcTemplate(pool);
        database.execute("create table work(route varchar, label varchar)");
        try (Site site = Site.with("FULL"); JMSContext client = site.client()) {
            site.queueManager.mqsc("ALTER QLOCAL(FULL) MAXDEPTH(0)\nALTER QMGR MAXHANDS(10000)");
            ConnectionFactory connections = new SingleConnectionFactory(Site.factory(site.queueManager.port()));
            site.start(connections, setup.properties(), Object.class);
            List<SequenceListener> listeners = new ArrayList<>();
            for (Container container : containers) {
                sessions.forEach(count -> listeners.add(new SequenceListener(container, count, connections, database)));
            }
            for (SequenceListener listener : listeners) {
                site.queueManager.mqsc(Site.queues(listener.queue())
                        .replace("BOTHRESH(3)", setup == Setup.PROFILE ? "BOTHRESH(0)" : "BOTHRESH(3)"));
                send(client, listener.queue(), texts);
                site.listen(listener.queue(), listener, listener.containers());
            }
            for (SequenceListener listener : listeners) {
                await(listener.queue()).atMost(Duration.ofMinutes(10)).until(() ->
                        listener.calls.size() == texts.size() && site.queue(listener.queue()).isSettledAt(0));
                assertThat(Ports.exists(listener.queue())).isEqualTo(setup != Setup.SPRING);
            }
            site.application.close();
            List<Ledger> ledgers = new ArrayList<>();
            for (SequenceListener listener : listeners) {
                assertThat(site.depth(listener.queue() + ".BOQ")).as("moved from " + listener.queue()).isZero();
                ledgers.add(ledger(listener, database, client));
            }
            return ledgers;
        } finally {
            pool.dispose();
        }
    }

    private static void send(JMSContext client, String queue, List<String> texts) {
        for (int number = 0; number < texts.size(); number++) {
            client.createProducer().setProperty("number", number)
                    .setJMSReplyTo(client.createQueue("queue://QM1/" + queue + ".OUT"))
                    .send(client.createQueue(queue), texts.get(number));
        }
    }

    private static Ledger ledger(SequenceListener listener, JdbcTemplate database, JMSContext client)
            throws JMSException {
        List<String> rows = database.queryForList("select label from work where route = ?", String.class,
                listener.queue());
        List<String> replies = new ArrayList<>();
        try (QueueBrowser browser = client.createBrowser(client.createQueue(listener.queue() + ".OUT"))) {
            for (Enumeration<?> all = browser.getEnumeration(); all.hasMoreElements();) {
                Message reply = (Message) all.nextElement();
                replies.add(reply.getBody(String.class) + ", priority " + reply.getJMSPriority());
            }
        }
        return new Ledger(listener.container, listener.sessions, IntStream.range(0, listener.calls.size())
                .mapToObj(number -> new Outcome(listener.calls.get(number), of(number, rows), of(number, replies),
                        listener.stated.get(number))).toList());
    }

    private static List<String> of(int message, List<String> labels) {
        return labels.stream().filter(label -> label.startsWith(message + " ")).sorted().toList();
    }
}
