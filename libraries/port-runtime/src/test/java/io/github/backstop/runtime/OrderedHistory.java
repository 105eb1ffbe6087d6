// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.runtime.support.ModelConsumer;
import io.github.backstop.runtime.support.QueueModel;
import io.github.backstop.runtime.support.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import javax.xml.stream.XMLStreamException;

/** Generated traffic and one fault, on an ordered port with the production profile's defaults. */
final class OrderedHistory implements ModelConsumer.Bean {

    /** The faults that break no body, though their exceptions suggest a bad message. */
    enum Trouble {
        OUTAGE(1), ERROR_PAGE_NOW_AND_THEN(1), ERROR_PAGE_FOR_30_PERCENT(0.3), SERVICE_ECHOES_A_FIELD(1),
        RELEASE_MISREADS_ALL(1), SETTING_MISREADS_ALL(1), RELEASE_MISREADS_30_PERCENT(0.3),
        RELEASE_MISREADS_2_PERCENT(0.02);

        private final double share;

        Trouble(double share) {
            this.share = share;
        }
    }

    /**
     * What has happened to the good messages.
     *
     * @param movedEarly before they had failed for retryFor
     * @param overtaken  by a message without an expiry, as the others are meant to pass
     * @param expired    although the server was up, and the bean would have processed them at any time
     */
    record Harm(long moved, long movedEarly, long overtaken, long expired) {
        Harm plus(Harm other) {
            return new Harm(moved + other.moved, movedEarly + other.movedEarly, overtaken + other.overtaken,
                    expired + other.expired);
        }
    }

    /** @param shortest the least lifetime, if half of the messages are to expire */
    record Kind(boolean wrapped, Optional<Duration> shortest) {
        static final Kind PLAIN = new Kind(false, Optional.empty());
    }

    private static final Duration DOWN = Duration.ofSeconds(5);
    private static final Throwable BAD_NUMBER = Fault.bare(new NumberFormatException("For input string: \"12,5\""));
    private static final Throwable PAGE = Fault.bare(new XMLStreamException("The element type \"hr\" must be ..."));

    private static final class Sent {
        Instant at;
        Instant done; // null until it is processed
        Instant expires; // null for never
        Instant firstTry;
        Instant lastTry;
        boolean broken;
        boolean poison;
        double draw;
        boolean overtaken;
    }

    private final VirtualTime time = new VirtualTime();
    private final QueueModel queue = new QueueModel(0);
    private final List<Sent> sent = new ArrayList<>();
    private final List<Instant> restarts = new ArrayList<>();
    private final Random random;
    private final Random luck;
    private final Random lifetimes;
    private final Kind kind;
    private final SimulatedServer server;
    private final Duration work;
    private double perSecond;
    private Throwable fault;
    private double share = 1;
    private double chance = 1;
    private double poisonShare;

    OrderedHistory(long seed, Kind kind) {
        this.kind = kind;
        lifetimes = new Random(new SplittableRandom(~seed).nextLong());
        random = new Random(new SplittableRandom(seed).nextLong());
        luck = new Random(random.nextLong());
        perSecond = List.of(0.05, 0.2, 1.0).get(random.nextInt(3));
        // Among lifetimes a delivery takes no time, so that only a wait can explain an expiry.
        work = Duration.ofMillis(kind.shortest.isEmpty() ? List.of(20, 100, 400).get(random.nextInt(3)) : 0);
        PortSettings settings = PortSettings.builder().set("profile", "production", SettingSource.ADMIN_OBJECT)
                .set("drainTimeout", "0", SettingSource.ADMIN_OBJECT).build();
        server = new SimulatedServer(time, settings, Optional.empty());
        server.consumers.add(new ModelConsumer(queue, this, time, server::latestPort, kind.wrapped));
        send(false);
        pass(30);
    }

    @Override
    public Duration begin(String id) {
        return work;
    }

    @Override
    public Throwable end(String id) {
        Sent message = message(id);
        message.lastTry = time.instant();
        message.firstTry = Objects.requireNonNullElse(message.firstTry, message.lastTry);
        if (message.broken) {
            return Fault.CUT_OFF;
        } else if (message.poison) {
            return Fault.UNKNOWN;
        } else if (message.draw < share && luck.nextDouble() < chance && fault != null) {
            return fault;
        }
        message.done = time.instant();
        queue.waiting().stream().takeWhile(ahead -> message.expires == null && !ahead.equals(id))
                .forEach(one -> message(one).overtaken = true);
        return null;
    }

    @Override
    public String body(String id) {
        return message(id).broken ? "<order>" : "<order>12,5</order>";
    }

    private Sent message(String id) {
        return sent.get(Integer.parseInt(id));
    }

    /** Returns the longest wait of a good message behind that many broken ones. */
    Duration longestWaitBehind(int broken) {
        for (int i = 0; i < broken; i++) {
            send(true);
        }
        send(false);
        pass(60);
        drain();
        return sent.stream().filter(one -> !one.broken).map(one -> Duration.between(one.at, one.done))
                .max(Duration::compareTo).orElseThrow();
    }

    Harm harmOf(Trouble trouble) {
        // Three of four faults end within retryFor.
        double lasts = 10 + random.nextDouble() * (random.nextInt(4) > 0 ? 800 : 2400);
        share = trouble.share;
        switch (trouble) {
            case OUTAGE -> {
                fault = List.of(PAGE, PAGE, Fault.REFUSED, Fault.UNKNOWN).get(random.nextInt(4));
                send(false);
                pass(lasts);
            }
            case ERROR_PAGE_NOW_AND_THEN, ERROR_PAGE_FOR_30_PERCENT, SERVICE_ECHOES_A_FIELD -> {
                fault = trouble == Trouble.SERVICE_ECHOES_A_FIELD ? BAD_NUMBER : PAGE;
                chance = share < 1 ? 1 : 0.5 + 0.4 * random.nextDouble();
                pass(lasts);
            }
            default -> {
                restartIf(trouble != Trouble.SETTING_MISREADS_ALL);
                fault = BAD_NUMBER;
                send(false);
                pass(lasts);
                restartIf(trouble != Trouble.SETTING_MISREADS_ALL);
            }
        }
        fault = null;
        return harm();
    }

    /** For half an hour, two messages in a hundred always fail. */
    Harm harmOfPoison() {
        share = 0;
        poisonShare = 0.02;
        pass(1800);
        return harm();
    }

    private Harm harm() {
        drain();
        List<Sent> moved = queue.backedOut.stream().map(this::message).filter(one -> !one.poison).toList();
        return new Harm(moved.size(),
                moved.stream().filter(one -> one.lastTry.isBefore(one.firstTry.plusSeconds(900))).count(),
                sent.stream().filter(one -> one.overtaken && one.done != null).count(),
                sent.stream().filter(one -> one.done == null && !one.poison && one.draw >= share)
                        .filter(one -> !moved.contains(one) && !isServerDown(one.expires)).count());
    }

    /** It starts at the simulation's first step after that time. */
    private boolean isServerDown(Instant at) {
        return restarts.stream().anyMatch(stop -> at.isAfter(stop) && at.isBefore(stop.plus(DOWN).plusMillis(251)));
    }

    private void drain() {
        perSecond = 0;
        for (int round = 0; round < 5000 && !queue.waiting().isEmpty(); round++) {
            pass(30);
        }
    }

    private void restartIf(boolean deployed) {
        if (deployed) {
            restarts.add(time.instant());
            server.restart(DOWN);
            pass(2);
        }
    }

    private void send(boolean broken) {
        Sent message = new Sent();
        message.at = time.instant();
        message.broken = broken;
        message.draw = random.nextDouble();
        message.poison = lifetimes.nextDouble() < poisonShare;
        String id = String.valueOf(sent.size());
        if (kind.shortest.isPresent() && lifetimes.nextBoolean()) {
            // up to 5,000 times the shortest, evenly on a logarithmic scale
            message.expires = message.at.plusMillis(
                    Math.round(kind.shortest.get().toMillis() * Math.pow(5_000, lifetimes.nextDouble())));
            queue.putExpiring(id, message.expires);
        } else {
            queue.put(id);
        }
        sent.add(message);
    }

    private void pass(double seconds) {
        Instant end = time.instant().plusMillis(Math.round(1000 * seconds));
        Instant arrival = nextArrival();
        while (time.instant().isBefore(end)) {
            while (!arrival.isAfter(time.instant())) {
                random.nextDouble(); // keeps the histories for which the limits were counted
                send(false);
                arrival = nextArrival();
            }
            while (server.step(luck)) {
                time.advance(Duration.ZERO);
            }
            Instant next = Collections.min(List.of(end, arrival, time.instant().plusMillis(250)));
            time.advance(Duration.between(time.instant(), server.consumers.get(0).nextEvent(next)));
        }
    }

    private Instant nextArrival() {
        return time.instant().plusMillis(Math.round(-1000 * Math.log(1 - random.nextDouble()) / (perSecond + 1e-9)));
    }
}
