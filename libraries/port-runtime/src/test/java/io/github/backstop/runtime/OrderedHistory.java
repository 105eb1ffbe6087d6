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

    /** What has happened to the good messages. */
    record Harm(long moved, long overtaken) {
        Harm plus(Harm other) {
            return new Harm(moved + other.moved, overtaken + other.overtaken);
        }
    }

    private static final Throwable BAD_NUMBER = Fault.bare(new NumberFormatException("For input string: \"12,5\""));
    private static final Throwable PAGE = Fault.bare(new XMLStreamException("The element type \"hr\" must be ..."));

    private static final class Sent {
        Instant at;
        Instant done; // null until it is processed
        boolean broken;
        double draw;
        boolean overtaken;
    }

    private final VirtualTime time = new VirtualTime();
    private final QueueModel queue = new QueueModel(0);
    private final List<Sent> sent = new ArrayList<>();
    private final Random random;
    private final Random luck;
    private final SimulatedServer server;
    private final Duration work;
    private double perSecond;
    private Throwable fault;
    private double share = 1;
    private double chance = 1;

    OrderedHistory(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        luck = new Random(random.nextLong());
        perSecond = List.of(0.05, 0.2, 1.0).get(random.nextInt(3));
        work = Duration.ofMillis(List.of(20, 100, 400).get(random.nextInt(3)));
        PortSettings settings = PortSettings.builder().set("profile", "production", SettingSource.ADMIN_OBJECT)
                .set("drainTimeout", "0", SettingSource.ADMIN_OBJECT).build();
        server = new SimulatedServer(time, settings, Optional.empty());
        server.consumers.add(new ModelConsumer(queue, this, time, server::latestPort, false));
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
        if (message.broken) {
            return Fault.CUT_OFF;
        } else if (message.draw < share && luck.nextDouble() < chance && fault != null) {
            return fault;
        }
        message.done = time.instant();
        queue.waiting().stream().takeWhile(ahead -> !ahead.equals(id)).forEach(one -> message(one).overtaken = true);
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
        drain();
        return new Harm(queue.backedOut.size(), sent.stream().filter(one -> one.overtaken && one.done != null).count());
    }

    private void drain() {
        perSecond = 0;
        for (int round = 0; round < 5000 && !queue.waiting().isEmpty(); round++) {
            pass(30);
        }
    }

    private void restartIf(boolean deployed) {
        if (deployed) {
            server.restart(Duration.ofSeconds(5));
            pass(2);
        }
    }

    private void send(boolean broken) {
        Sent message = new Sent();
        message.at = time.instant();
        message.broken = broken;
        message.draw = random.nextDouble();
        queue.put(String.valueOf(sent.size()));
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
