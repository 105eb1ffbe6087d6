// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.state.PortState;
import io.github.backstop.runtime.support.ModelConsumer;
import io.github.backstop.runtime.support.QueueModel;
import io.github.backstop.runtime.support.VirtualTime;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One history, drawn from a seed: settings, servers, beans and queues, and then faults. The port's production code
 * decides, waits, puts back and moves. Only queues, clock and threads are simulated. The rules are checked as it runs.
 */
final class Simulation {

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration RETRY_FOR = Duration.ofSeconds(600);
    private static final int MESSAGES_THAT_SHOW_AN_OUTAGE = 5;
    private static final Throwable KNOWN = new IllegalStateException(new SQLException("no connection", "08001"));
    private static final Throwable MALFORMED = new NumberFormatException("<html>Back in five minutes");
    private static final Throwable CUT_OFF = io.github.backstop.runtime.Fault.CUT_OFF;
    private static final Throwable LISTED = new UnsupportedOperationException("listed in poisonExceptions");
    private static final List<Throwable> CAUSES = List.of(KNOWN, new IllegalStateException("no"),
            ModelConsumer.ROLLBACK_ONLY, MALFORMED);

    static {
        Stream.of(KNOWN, LISTED, MALFORMED, CAUSES.get(1)).forEach(io.github.backstop.runtime.Fault::bare);
    }

    private enum Fault { NONE, POISON, TOTAL, LONG_TOTAL, PARTIAL, HANG, REFUSED_PUTS, FULL, SUSPENSION, RESTART, CRASH,
        KILLER, STOP, SHUTDOWNS_IN_A_DELIVERY }

    private static final class Sent {
        final QueueModel queue;
        final boolean needsService;
        Throwable poison;
        boolean kills;
        /** So many more of its deliveries hang until the server is shut down. */
        int hangs;
        boolean looksLikePoison;
        int failures;
        Instant firstFailure;
        boolean done;

        Sent(QueueModel queue, boolean needsService) {
            this.queue = queue;
            this.needsService = needsService;
        }
    }

    private final Random random;
    private final VirtualTime time = new VirtualTime();
    private final boolean timed;
    private final boolean wrapped;
    private final int threshold;
    private final boolean ordered;
    private final PortSettings settings;
    private final List<QueueModel> queues = new ArrayList<>();
    private final List<SimulatedServer> servers = new ArrayList<>();
    private final Map<String, Sent> sent = new LinkedHashMap<>();
    private final List<String> processed = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final Map<SimulatedServer, Instant> deaths = new LinkedHashMap<>();
    private final Set<SimulatedServer> shutDown = new HashSet<>();
    private final Map<SimulatedServer, Set<String>> failedInOutage = new LinkedHashMap<>();
    private Throwable outage;
    private boolean partial;
    private Duration hang = Duration.ZERO;
    private boolean crashed;
    private boolean stopsAtNextFailure;
    private Instant stoppedAt;
    private long trace;

    Simulation(long seed, Path directory) {
        random = new Random(new SplittableRandom(seed).nextLong());
        timed = random.nextInt(3) > 0;
        wrapped = timed && random.nextInt(8) == 0;
        threshold = wrapped || (timed && random.nextInt(3) > 0) ? 0 : 2 + random.nextInt(4);
        int sessions = List.of(1, 1, 2, 8).get(random.nextInt(4));
        boolean portsThreshold = !timed && random.nextInt(4) == 0;
        Map<String, Object> values = new TreeMap<>(Map.of("maximumSessions", sessions, "drainTimeout", 0,
                "poisonExceptions", LISTED.getClass().getName(), "outagePause", 1 + random.nextInt(10)));
        values.putAll(timed ? Map.of("retryFor", RETRY_FOR.toSeconds()) : Map.of("outageDetection", true,
                "maximumRetries", -1, "backoutThreshold", portsThreshold ? threshold : -1));
        if (timed && !wrapped && random.nextInt(4) == 0) {
            values.put("keepOrder", false);
        }
        PortSettings.Builder builder = PortSettings.builder();
        values.forEach((name, value) -> builder.set(name, String.valueOf(value), SettingSource.ADMIN_OBJECT));
        settings = builder.build();
        for (int count = List.of(1, 1, 1, 2, 3).get(random.nextInt(5)); count > 0; count--) {
            queues.add(new QueueModel(portsThreshold ? 0 : threshold));
        }
        for (int count = List.of(1, 1, 2, 3).get(random.nextInt(4)); count > 0; count--) {
            servers.add(server(directory.resolve(seed + "-" + count)));
        }
        ordered = settings.keepOrder() && threshold == 0 && servers.size() == 1;
        story.add(values + ", threshold " + threshold + ", " + queues.size() + " queues, " + servers.size()
                + " servers" + (wrapped ? ", wrapped" : ""));
    }

    private SimulatedServer server(Path directory) {
        SimulatedServer server = new SimulatedServer(time, settings, Optional.of(directory));
        ModelConsumer.Bean bean = new ModelConsumer.Bean() {
            @Override
            public Duration begin(String id) {
                trace = 31 * trace + Objects.hash(id, time.instant(), servers.indexOf(server));
                return begun(sent.get(id), server);
            }

            @Override
            public Throwable end(String id) {
                return ended(id, server);
            }

            @Override
            public String body(String id) {
                return sent.get(id).poison == CUT_OFF ? "<order>" : "<order/>";
            }
        };
        queues.forEach(queue ->
                server.consumers.add(new ModelConsumer(queue, bean, time, server::latestPort, wrapped)));
        return server;
    }

    private Duration begun(Sent message, SimulatedServer server) {
        if (message.hangs > 0) {
            message.hangs--;
            shutDown.add(server);
        }
        if (message.kills || shutDown.contains(server)) {
            deaths.putIfAbsent(server, time.instant().plusSeconds(2));
            return Duration.ofDays(1);
        }
        Duration takes = hang.isZero() ? Duration.ofSeconds(random.nextInt(8) == 0 ? 1 + random.nextInt(4) : 0) : hang;
        hang = Duration.ZERO;
        return takes;
    }

    private Throwable ended(String id, SimulatedServer server) {
        Sent message = sent.get(id);
        Throwable thrown = outage != null && (message.needsService || !partial) ? outage : message.poison;
        if (thrown != null) {
            message.firstFailure = Objects.requireNonNullElse(message.firstFailure, time.instant());
            message.failures++;
            if (thrown == outage) {
                failedInOutage.computeIfAbsent(server, first -> new HashSet<>()).add(id);
            }
            if (stopsAtNextFailure) {
                stopPorts();
            }
            return thrown;
        }
        if (ordered) {
            message.queue.waiting().stream().takeWhile(other -> !other.equals(id)).forEach(ahead ->
                    assertThat(hasFailedLongEnough(ahead)).as("%s overtakes %s", id, ahead).isTrue());
        }
        processed.add(id);
        return null;
    }

    private boolean hasFailedLongEnough(String id) {
        Instant first = sent.get(id).firstFailure;
        return first != null && (sent.get(id).poison == CUT_OFF || !time.instant().isBefore(first.plus(RETRY_FOR)));
    }

    /** Plays the faults, heals them all, and requires the port to catch up. */
    void run() {
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        if (!timed) { // counts cannot tell these from poison
            faults.removeAll(List.of(Fault.PARTIAL, Fault.CRASH, Fault.KILLER, Fault.STOP,
                    Fault.SHUTDOWNS_IN_A_DELIVERY));
        }
        for (int phase = 0; phase < 5; phase++) {
            Fault fault = faults.get(random.nextInt(faults.size()));
            story.add(fault + " at " + time.instant());
            play(fault, servers.get(random.nextInt(servers.size())));
        }
        catchUp();
        check();
    }

    private void play(Fault fault, SimulatedServer server) {
        send(random.nextInt(15));
        switch (fault) {
            case NONE -> pass(random.nextInt(90), 5);
            case POISON -> {
                // A port that can only take the next message needs an operator for these.
                Throwable cause = random.nextInt(5) == 0 ? LISTED : CAUSES.get(wrapped ? 1 : random.nextInt(4));
                send(wrapped || random.nextInt(4) > 0 ? 1 : 7)
                        .forEach(message -> message.poison = timed && cause == MALFORMED ? CUT_OFF : cause);
                pass(random.nextInt(90), 5);
            }
            case TOTAL -> fail(cause(), false, () -> pass(random.nextInt(200), 3));
            case LONG_TOTAL -> fail(KNOWN, false, () -> pass(1000 + random.nextInt(500), 60));
            case PARTIAL -> fail(cause(), true, () -> pass(random.nextInt(200), 2));
            case HANG -> fail(KNOWN, false, () -> {
                pass(random.nextInt(20), 3);
                hang = Duration.ofSeconds(30 + random.nextInt(150));
                pass(random.nextInt(40), 3);
            });
            case REFUSED_PUTS -> fail(cause(), false, () -> {
                queues.forEach(queue -> queue.inhibit(true));
                pass(random.nextInt(200), 3);
                outage = random.nextBoolean() ? null : outage;
                pass(random.nextInt(30), 3);
                queues.forEach(queue -> queue.inhibit(false));
            });
            case FULL -> {
                queues.forEach(queue -> queue.limit(12));
                fail(cause(), false, () -> pass(random.nextInt(200), 1));
                queues.forEach(queue -> queue.limit(Integer.MAX_VALUE));
            }
            case SUSPENSION -> fail(cause(), false, () -> {
                pass(random.nextInt(40), 3);
                server.suspend(true);
                pass(random.nextInt(10), 3);
                server.suspend(false);
                pass(random.nextInt(40), 3);
            });
            // Where counts decide, a new server may see too few malformed messages to doubt them.
            case RESTART -> fail(CAUSES.get(random.nextInt(timed ? 4 : 3)), false, () -> {
                pass(20 + random.nextInt(100), 3);
                server.restart(Duration.ofSeconds(random.nextInt(30)));
                pass(60, 3);
            });
            case CRASH -> {
                pass(random.nextInt(5), 1);
                server.kill(Duration.ofSeconds(random.nextInt(30)));
                crashed = true;
                pass(60, 3);
            }
            case KILLER -> {
                send(1).forEach(message -> message.kills = true);
                send(6);
                crashed = true;
                catchUp();
            }
            case SHUTDOWNS_IN_A_DELIVERY -> {
                send(1).forEach(message -> message.hangs = 6);
                send(6);
                crashed = true;
                catchUp();
            }
            case STOP -> fail(cause(), true, () -> {
                pass(random.nextInt(20), 3);
                stopsAtNextFailure = true;
                while (stopsAtNextFailure) {
                    pass(1, 1);
                }
                pass((int) RETRY_FOR.toSeconds() + random.nextInt(100), 60);
                startPorts();
                pass(90, 2);
            });
        }
    }

    /** An operator or the application stops every port while a delivery is about to fail. */
    @SuppressWarnings("FutureReturnValueIgnored") // the next steps do the ports' work
    private void stopPorts() {
        stopsAtNextFailure = false;
        stoppedAt = time.instant();
        for (SimulatedServer server : servers) {
            if (random.nextBoolean()) {
                server.latestPort().stop();
            } else {
                server.latestPort().hold();
            }
        }
    }

    /** Takes the stop out of the time for which each message has failed. */
    @SuppressWarnings("FutureReturnValueIgnored") // the next steps do the ports' work
    private void startPorts() {
        for (Sent message : sent.values()) {
            if (message.firstFailure != null) {
                Duration before = Duration.between(message.firstFailure, stoppedAt);
                message.firstFailure = before.isNegative() ? time.instant() : time.instant().minus(before);
            }
        }
        servers.forEach(server -> server.latestPort().start());
    }

    private Throwable cause() {
        return CAUSES.get(random.nextInt(CAUSES.size()));
    }

    /** Time adds up for a message that meets one fault after another, so the next begins when the queue is empty. */
    private void fail(Throwable cause, boolean onlySome, Runnable meanwhile) {
        outage = cause;
        partial = onlySome;
        story.add("with " + cause);
        send(12 * servers.size());
        meanwhile.run();
        outage = null;
        catchUp();
        if (!timed && cause == MALFORMED) {
            acceptMovesWithoutEvidence();
        }
        failedInOutage.clear();
    }

    /** Where counts decide, a server that has seen only a few messages fail to parse cannot tell them from poison. */
    private void acceptMovesWithoutEvidence() {
        failedInOutage.values().stream().filter(ids -> ids.size() < MESSAGES_THAT_SHOW_AN_OUTAGE).flatMap(Set::stream)
                .forEach(id -> {
                    Sent message = sent.get(id);
                    message.looksLikePoison = message.failures >= threshold;
                });
    }

    private List<Sent> send(int count) {
        List<Sent> taken = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            // With three queues, the last is an idle member.
            Sent message = new Sent(queues.get(random.nextInt(Math.min(2, queues.size()))), random.nextInt(3) == 0);
            String id = "m" + sent.size();
            if (message.queue.put(id)) {
                sent.put(id, message);
                taken.add(message);
            }
        }
        return taken;
    }

    private void pass(int seconds, int secondsPerMessage) {
        for (int second = 0; second < seconds; second++) {
            for (int steps = 0; step(); steps++) {
                assertThat(steps).as("steps without a wait").isLessThan(100_000);
            }
            send(random.nextInt(secondsPerMessage) == 0 ? 1 : 0);
            time.advance(TICK);
            deaths.entrySet().removeIf(death -> {
                boolean due = !death.getValue().isAfter(time.instant());
                if (due) {
                    if (shutDown.remove(death.getKey())) {
                        death.getKey().restart(Duration.ZERO); // the JVM then ends, with what has outlasted the drain
                    }
                    death.getKey().kill(Duration.ofSeconds(10));
                }
                return due;
            });
        }
    }

    private boolean step() {
        time.advance(Duration.ZERO);
        int first = random.nextInt(servers.size());
        boolean stepped = false;
        for (int i = 0; i < servers.size() && !stepped; i++) {
            stepped = servers.get((first + i) % servers.size()).step(random);
        }
        if (stepped && timed) {
            queues.forEach(this::checkMoves);
        }
        return stepped;
    }

    private void checkMoves(QueueModel queue) {
        for (String id : queue.backedOut) {
            Sent message = sent.get(id);
            // A queue that is overfull of messages at BOTHRESH lends one to the backout queue, to make room.
            if (!message.done && threshold == 0) {
                assertThat(message.kills || message.poison == LISTED || hasFailedLongEnough(id))
                        .as("%s is moved before it has failed for retryFor", id).isTrue();
            }
            message.done = true;
        }
    }

    /** Good messages keep coming, because only a success tells poison from an outage. */
    private void catchUp() {
        Set<String> open = Set.copyOf(sent.keySet());
        Instant limit = time.instant().plus(RETRY_FOR.multipliedBy(60));
        while (!isSettled(open)) {
            assertThat(time.instant()).as("the time to catch up; %s are left", queues.stream()
                    .flatMap(queue -> queue.waiting().stream()).limit(20).toList()).isBefore(limit);
            pass(40, 10);
        }
        pass(40, 10);
    }

    private boolean isSettled(Set<String> ids) {
        return queues.stream().flatMap(queue -> queue.waiting().stream()).noneMatch(ids::contains)
                && servers.stream().allMatch(server -> server.port().filter(port ->
                        port.state().kind() == PortState.Kind.STARTED && port.health().problem().isEmpty())
                        .isPresent());
    }

    private void check() {
        int before;
        do { // while an ordered port waited at poison, hundreds of good messages may have come
            before = processed.size();
            pass(30, Integer.MAX_VALUE);
        } while (processed.size() > before);
        Map<Boolean, List<String>> bad = sent.keySet().stream()
                .collect(Collectors.partitioningBy(id -> sent.get(id).poison != null || sent.get(id).kills
                        || (sent.get(id).looksLikePoison && !processed.contains(id))));
        assertThat(queues.stream().flatMap(queue -> queue.backedOut.stream())).as("backed out")
                .containsExactlyInAnyOrderElementsOf(bad.get(true));
        assertThat(processed.stream().sorted().toList()).as("processed")
                .isEqualTo(bad.get(false).stream().sorted().toList());
        if (threshold == 0) {
            assertThat(queues).as("put-backs").allMatch(queue -> queue.putBacks() == 0);
        }
        if (servers.size() == 1 && !crashed) {
            assertThat(servers.get(0).port().orElseThrow().waiting().count()).as("waiting").isZero();
        }
    }

    /** Sums up which server delivered which message when, and what was moved and put back. */
    String trace() {
        return Long.toHexString(trace) + queues.stream().map(queue -> queue.backedOut + " " + queue.putBacks())
                .toList();
    }

    @Override
    public String toString() {
        return String.join("\n", story);
    }
}
