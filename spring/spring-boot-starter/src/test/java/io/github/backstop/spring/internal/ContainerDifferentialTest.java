// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.Ports;
import io.github.backstop.spring.internal.Scenario.Fault;
import io.github.backstop.spring.internal.Scenario.Listener;
import io.github.backstop.spring.internal.Scenario.Mode;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

/** One application with all {@link Scenario}s side by side runs on Spring's container, and then on ports. */
@Tag("spring")
class ContainerDifferentialTest {
    private static final List<Scenario> SCENARIOS = Scenario.all();
    private static Map<Scenario, Outcome> onSpring;

    /** What became of a scenario's messages. The replies are sorted if it has several consumers. */
    private record Outcome(Map<String, List<Integer>> counts, List<String> replies, List<String> backedOut, int left) {

        /** Names the differences in the manual's words. */
        Set<String> differences(Outcome other) {
            Map<String, Boolean> same = Map.of(
                    "calls", calls().equals(other.calls()),
                    "delivery counts", counts.keySet().stream().allMatch(text -> beginAlike(counts.get(text),
                            other.counts.getOrDefault(text, List.of()))),
                    "order", replies.stream().distinct().filter(other.replies::contains).toList()
                            .equals(other.replies.stream().distinct().filter(replies::contains).toList()),
                    "replies", sorted(replies).equals(sorted(other.replies)),
                    "where it ends", backedOut.equals(other.backedOut) && left == other.left);
            return same.keySet().stream().filter(name -> !same.get(name)).collect(Collectors.toSet());
        }

        private List<Integer> calls() {
            return Scenario.MESSAGES.stream().map(text -> counts.getOrDefault(text, List.of()).size()).toList();
        }

        private static boolean beginAlike(List<Integer> one, List<Integer> other) {
            int both = Math.min(one.size(), other.size());
            return one.subList(0, both).equals(other.subList(0, both));
        }
    }

    @BeforeAll
    static void runOnSpring() throws Exception {
        onSpring = run(Map.of("backstop.enabled", "false"), scenario -> false);
        assertThat(onSpring.get(new Scenario(Mode.TRANSACTED, Fault.BAD, 1, 3))).isEqualTo(new Outcome(
                Map.of("1", List.of(1, 2, 3), "2", List.of(1), "3", List.of(1), "4", List.of(1)),
                List.of("2", "3", "4"), List.of("1"), 0));
    }

    @Test
    void withConservativeNothingDiffers() throws Exception {
        assertThat(run(Map.of("backstop.conservative", "true"),
                scenario -> scenario.mode().isTransacted() && scenario.mode() != Mode.EXECUTOR))
                .allSatisfy((scenario, outcome) -> assertThat(outcome).as(scenario.queue())
                        .isEqualTo(onSpring.get(scenario)));
    }

    @Test
    void withoutConservativeEachDifferenceIsARowOfTheManual() throws Exception {
        // SequenceDifferentialTest and StarterAloneTest have the listeners for these rows.
        List<String> others = List.of(StatedDifference.CACHED_SESSION, StatedDifference.SYNCHRONIZING_MANAGER,
                StatedDifference.STOPPED_SUBSCRIBER);
        Map<String, List<String>> manual = StatedDifference.all().stream()
                .filter(row -> !row.withConservative() && !others.contains(row.when()))
                .collect(Collectors.toMap(StatedDifference::when, StatedDifference::mayDiffer));
        Set<String> needed = new HashSet<>();
        SoftAssertions all = new SoftAssertions();
        run(Site.NOT_CONSERVATIVE, scenario -> true).forEach((scenario, outcome) -> {
            Set<String> differences = outcome.differences(onSpring.get(scenario));
            all.assertThat(differences).as("%s: %s, on Spring %s", scenario.queue(), outcome, onSpring.get(scenario))
                    .isSubsetOf(manual.getOrDefault(row(scenario), List.of()));
            if (scenario.consumers() == 1 && row(scenario).equals("One message fails")) {
                all.assertThat(differences).as(scenario.queue()).doesNotContain("calls"); // that takes a second session
            }
            if (row(scenario).equals("One message fails")) {
                outcome.counts().values().forEach(counts ->
                        all.assertThat(counts).as("%s counts on", scenario.queue()).containsOnlyOnce(1));
            }
            if (!differences.isEmpty()) {
                needed.add(row(scenario));
            }
        });
        all.assertThat(needed).isEqualTo(manual.keySet());
        all.assertAll();
    }

    private static String row(Scenario scenario) {
        Fault fault = scenario.fault();
        if (scenario.mode() == Mode.EXECUTOR) {
            return "The factory has a task executor";
        } else if (fault == Fault.NONE || (fault == Fault.ACKNOWLEDGED && scenario.mode() == Mode.CLIENT)) {
            return "none";
        } else if (!scenario.mode().isTransacted()
                && (fault == Fault.ASKS || (fault == Fault.REJECTS && scenario.mode() == Mode.CLIENT))) {
            return StatedDifference.UNTRANSACTED_SEND;
        } else if (scenario.mode() == Mode.AUTO || scenario.mode() == Mode.DUPS_OK) {
            return StatedDifference.AUTO_FAILS;
        }
        return looksLikeAnOutage(scenario) ? "Failures look like an outage" : "One message fails";
    }

    private static boolean looksLikeAnOutage(Scenario scenario) {
        return scenario.fault() == Fault.TIMEOUT || scenario.fault() == Fault.TWO_BAD;
    }

    private static Map<Scenario, Outcome> run(Map<String, String> properties, Predicate<Scenario> hasPort)
            throws Exception {
        try (Site site = Site.with(SCENARIOS.stream().map(Scenario::queue).toArray(String[]::new));
                JMSContext client = site.client()) {
            site.start(new CachingConnectionFactory(Site.factory(site.queueManager.port())), properties, Object.class);
            List<Listener> listeners = new ArrayList<>();
            for (Scenario scenario : SCENARIOS) {
                site.queueManager.mqsc("ALTER QLOCAL(" + scenario.queue() + ") BOTHRESH(" + scenario.bothresh() + ")");
                Scenario.MESSAGES.forEach(text -> client.createProducer()
                        .setJMSReplyTo(client.createQueue(scenario.queue() + ".OUT"))
                        .send(client.createQueue(scenario.queue()), text));
                listeners.add(listen(site, scenario));
            }
            for (Listener listener : listeners) {
                String queue = listener.scenario().queue();
                await(queue).until(() -> hasSettled(listener));
                assertThat(Ports.exists(queue)).as(queue).isEqualTo(hasPort.test(listener.scenario()));
            }
            site.application.close();
            Map<Scenario, Outcome> outcomes = new LinkedHashMap<>();
            for (Listener listener : listeners) {
                Scenario scenario = listener.scenario();
                List<String> replies = Site.browse(client, scenario.queue() + ".OUT");
                outcomes.put(scenario, new Outcome(listener.counts(),
                        scenario.consumers() > 1 ? sorted(replies) : replies,
                        Site.browse(client, scenario.queue() + ".BOQ"), site.depth(scenario.queue())));
            }
            return outcomes;
        }
    }

    private static boolean hasSettled(Listener listener) {
        Scenario scenario = listener.scenario();
        boolean hasPort = Ports.exists(scenario.queue());
        if (hasPort && looksLikeAnOutage(scenario) && Ports.port(scenario.queue()).isPaused()) {
            return true; // the pause may last until further good messages come
        }
        boolean acknowledgesAtClose = scenario.mode() == Mode.DUPS_OK && !hasPort;
        return listener.counts().size() == Scenario.MESSAGES.size()
                && (acknowledgesAtClose || listener.site().queue(scenario.queue()).isSettledAt(0));
    }

    private static Listener listen(Site site, Scenario scenario) {
        ConnectionFactory connections = site.application.getBean(ConnectionFactory.class);
        Listener listener = new Listener(scenario, site, new JmsTemplate(connections), new ConcurrentHashMap<>());
        site.listen(scenario.queue(), listener, scenario.containers(connections));
        return listener;
    }

    private static List<String> sorted(List<String> texts) {
        return texts.stream().sorted().toList();
    }
}
