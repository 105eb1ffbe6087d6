// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static io.github.backstop.fleet.watch.AlertSimulation.AFTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.fleet.member.Diagnoses;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.SimulatedPort.Fault;
import io.github.backstop.fleet.watch.AlertSimulation.Sent;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import javax.management.JMException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Faults begin, change and end while servers come and go. {@code -Dalerts.sequences=N} runs more sequences. */
@Tag("console")
class AlertSequencesTest extends SimulatedAlerts {
    private static final int STEPS = 14;
    private static final int SLOWEST_DELIVERY = 100;
    /** The longest that a port needs to find a fault, or that an end waits for a server; and a poll. */
    private static final int SETTLED = 390 + SLOWEST_DELIVERY;
    private static final int REPEATED = 900;
    private static final int WITHOUT_FAILURE = 900;
    private static final List<Fault> OF_ANY_SERVER = List.copyOf(EnumSet.range(Fault.NONE, Fault.INITIAL_STOP));

    private final List<String> steps = new ArrayList<>();
    private SplittableRandom random;
    private long faultSince;
    private long steadySince;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("alerts.sequences", 40));
    }

    private List<String> boot(int seed) {
        random = new SplittableRandom(seed);
        List<String> names = seed % 2 == 0 ? List.of("a") : List.of("a", "b");
        names.forEach(name -> fleet.boot(name, 0, 0));
        return names;
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLastWordIsTrue(int seed) throws JMException {
        List<String> names = boot(seed);
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(5) < 2) {
                changeTheFault();
            } else {
                disturb(any(names));
            }
            steadySince = Math.max(steadySince, fleet.now);
            fleet.pass(any(List.of(10, 40, 120, 120, SETTLED, SETTLED + REPEATED))).forEach(this::assertNoFalseCure);
            if (fleet.now - steadySince >= SETTLED) {
                names.stream().filter(name -> fleet.servers.get(name).isRunning()).findFirst()
                        .ifPresent(this::assertAgreesWith);
            }
        }
    }

    /** Either no state lasts for afterSeconds, or two actions of one alert take turns: two in 15 minutes. */
    @ParameterizedTest
    @MethodSource("seeds")
    void flappingSendsABoundedNumber(int seed) throws JMException {
        boot(seed);
        List<Fault> two = List.of(any(OF_ANY_SERVER), any(OF_ANY_SERVER));
        int period = two.get(0).events().equals(two.get(1).events()) ? 100 : any(List.of(10, 20));
        for (int turn = 0; fleet.now < 2 * REPEATED; turn++) {
            fleet.everywhere(two.get(turn % 2));
            fleet.pass(turn == 0 ? SETTLED : period);
        }

        assertThat(fleet.sent).as("%s every %d s", two, period).hasSizeLessThanOrEqualTo(5);
    }

    /** Neither the other's commits, nor restarts, nor a lost connection say anything about its deliveries. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aServerThatPausedKeepsItsAlert(int seed) throws JMException {
        boot(2 * seed + 1);
        Fault fault = any(List.of(Fault.LOST_DIRECTORY, Fault.LOST_DIRECTORY, Fault.POISON_IN_ORDER));
        for (int step = 0; step < STEPS / 2; step++) {
            fleet.servers.get("b").port.pausesEvery = any(List.of(100, 300, 9999));
            passWith(fault, any(List.of(60, 200, 2 * SETTLED)));
            switch (random.nextInt(4)) {
                case 0 -> fleet.boot("a", 0, any(List.of(0, 60))); // without its port, "b" would be a single server
                case 1 -> fleet.boot("b", any(List.of(0, 60)), any(List.of(0, 60)));
                case 2 -> during(Fault.NO_QUEUE_MANAGER, 50);
                default -> { }
            }
            passWith(Fault.NONE_AND_IDLE, any(List.of(130, SETTLED)));
        }
        assertThat(fleet.sent).as("after %s", steps).filteredOn(one -> one.event().equals("paused")).isNotEmpty()
                .allMatch(Sent::firing);
        assertThat(fleet.lastWord().text()).as("after %s", steps).contains("on server b");

        Fault last = any(List.of(Fault.NONE, Fault.NONE_AND_IDLE, Fault.STANDBY, Fault.INITIAL_STOP));
        passWith(last, last == Fault.NONE_AND_IDLE ? WITHOUT_FAILURE + 2 * AFTER : 2 * AFTER);

        assertThat(fleet.open()).as("after %s", steps).isEmpty();
        assertThat(fleet.lastWord().text()).matches(end -> end.contains("may remain there") == (last != Fault.NONE));
    }

    private void passWith(Fault ofB, int seconds) throws JMException {
        fleet.faults.putAll(Map.of("a", any(List.of(Fault.NONE, Fault.NONE_AND_IDLE)), "b", ofB));
        steps.add(fleet.now + " " + fleet.faults);
        fleet.pass(seconds);
    }

    private void changeTheFault() {
        Fault fault = random.nextInt(5) == 0 ? Fault.NONE : any(OF_ANY_SERVER);
        fleet.everywhere(fault);
        if (List.of(Fault.WRONG_PASSWORD, Fault.STOP_AND_IDLE, Fault.HANG).contains(fault) && random.nextBoolean()) {
            fleet.faults.put("b", Fault.NONE);
        }
        faultSince = fleet.now;
        steps.add(fleet.now + " " + fleet.faults);
    }

    private void disturb(String name) {
        if (fleet.servers.get(name).isRunning() && random.nextBoolean()) {
            boolean crash = random.nextBoolean();
            fleet.servers.get(name).end(crash);
            steps.add(fleet.now + " " + name + (crash ? " crashes" : " stops"));
        } else {
            int deploying = any(List.of(0, 10, 60));
            int starting = any(List.of(0, 10, 60, 240));
            int firstDelivery = any(List.of(0, 0, 60, SLOWEST_DELIVERY));
            fleet.boot(name, deploying, starting).port.firstDelivery = firstDelivery;
            steadySince = Math.max(steadySince, fleet.now + deploying + starting);
            steps.add(fleet.now + " " + name + " restarts in " + deploying + "+" + starting + "+" + firstDelivery);
        }
    }

    private void assertNoFalseCure(Sent end) {
        boolean reportedThisFault = fleet.sent.stream().anyMatch(one -> one.firing()
                && one.event().equals(end.event()) && one.at() > faultSince + AFTER && one.at() < end.at());
        boolean lastsEverywhere = fleet.faults.get("a") == fleet.faults.get("b") && end.at() > faultSince + SETTLED;
        if (end.saysCured() && (reportedThisFault || lastsEverywhere)) {
            assertThat(fleet.faults.get("a").events()).as("%s after %s", end, steps).doesNotContain(end.event());
        }
    }

    private void assertAgreesWith(String server) {
        Fault fault = fleet.faults.get(server);
        List<Sent> open = fleet.open().stream()
                .filter(one -> !one.event().equals("server_gone") || fleet.servers.get(one.subject()).isRunning())
                .toList();
        List<String> events = open.stream().map(Sent::event).toList();
        assertThat(events.containsAll(fault.events())).as("%s are open after %s", events, steps).isTrue();
        boolean mayAwaitCommit = fault == Fault.NONE_AND_IDLE && fleet.servers.size() > 1
                && fleet.now - steadySince < SETTLED + WITHOUT_FAILURE;
        if (mayAwaitCommit) {
            assertThat(events).as("at %d after %s", fleet.now, steps).isSubsetOf("paused");
        } else if (List.of(Fault.NONE, Fault.NONE_AND_IDLE, Fault.STOP_AND_IDLE, Fault.SOME_FAIL).contains(fault)) {
            assertThat(events).as("at %d after %s", fleet.now, steps).isEqualTo(fault.events());
        }
        FleetPort port = fleet.servers.get(server).view().ports().get(0);
        open.stream().filter(last -> fault.events().contains(last.event()))
                .forEach(last -> assertAdvises(last, Diagnoses.of(port).get(0).action().substring(1)));
        if (!fleet.aboutThePort().isEmpty()) {
            assertLastWordAgreesWith(fault);
        }
    }

    /** A chat is read by port, whatever the event. */
    private void assertLastWordAgreesWith(Fault fault) {
        Sent last = fleet.lastWord();
        if (fault.events().isEmpty()) {
            boolean open = fleet.open().stream().anyMatch(one -> one.subject().equals(last.subject()));
            assertThat(last.firing() || last.text().contains("still open")).as("%s after %s", last, steps)
                    .isEqualTo(open);
        } else if (fleet.now - last.at() > 2 * AFTER && !awaitsRepetition(fault)) {
            assertThat(last).as("at %d after %s", fleet.now, steps)
                    .matches(word -> word.firing() && fault.events().contains(word.event()));
        }
    }

    /** Alerts that take turns are each repeated once, and then every 15 minutes. */
    private boolean awaitsRepetition(Fault fault) {
        List<Sent> turns = new ArrayList<>();
        for (Sent word : fleet.aboutThePort()) {
            if (!word.firing()) {
                turns.removeIf(turn -> turn.event().equals(word.event()));
            } else if (fault.events().contains(word.event())) {
                turns.add(word);
            }
        }
        return fleet.lastWord().firing() && turns.size() > fault.events().size()
                && fleet.now - turns.get(turns.size() - 1).at() < REPEATED + SETTLED;
    }

    private void assertAdvises(Sent last, String action) {
        boolean sentBefore = fleet.sent.stream().anyMatch(one -> one.text().contains(action));
        if (!sentBefore || fleet.now - steadySince >= SETTLED + REPEATED) {
            assertThat(last.text()).as("at %d after %s", fleet.now, steps).contains(action);
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
