// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.runtime.support.ModelConsumer;
import io.github.backstop.runtime.support.QueueModel;
import io.github.backstop.runtime.support.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Steady arrivals at the ports of several servers, in virtual time. Where {@link Simulation} asks whether everything
 * arrives in the end, this measures how long each message waits.
 */
final class Traffic {

    /** One message. Its times are null until they have come. */
    static final class Sent {
        final String id;
        final QueueModel queue;
        final Fault fault;
        final Instant at;
        int priority;
        Instant firstDelivery;
        Instant lastFailure;
        /** The seconds from each failure to the next delivery. */
        final List<Double> delays = new ArrayList<>();
        Instant processed;
        Instant moved;
        boolean expired;
        int deliveries;
        /** In the bean. */
        int failures;
        /** Also by crashes and other programs. A running delivery counts as one. */
        int rollbacks;
        private Fault failing;

        Sent(String id, QueueModel queue, Fault fault, Instant at) {
            this.id = id;
            this.queue = queue;
            this.fault = fault;
            this.at = at;
        }

        /** Senders may repeat a MsgId, so {@link #id} can have a suffix. */
        String messageId() {
            return id.split("#")[0];
        }

        boolean hasLeft() {
            return processed != null || moved != null || expired;
        }
    }

    final VirtualTime time = new VirtualTime();
    final List<QueueModel> queues = new ArrayList<>();
    double perSecond = 1;
    /** The share of the arrivals that fail while the fault lasts. */
    double failingShare;
    boolean fault = true;
    Duration work = Duration.ofMillis(50);
    Duration failureTakes = work;
    /** Of healthy messages; zero if they do not expire. */
    Duration lifetime = Duration.ZERO;
    /** The shares of the arrivals that fail in other ways. */
    final Map<Fault, Double> mix = new LinkedHashMap<>();
    /** The share of the messages that repeat the MsgId of the latest failing one. */
    double sharedIds;
    /** The share of the messages that have a higher priority. */
    double urgentShare;
    /** How many messages of another selector follow each healthy one. */
    int foreign;
    /** How every delivery fails. */
    Fault outage = Fault.NONE;
    long deliveries;
    long redeliveries;
    final List<SimulatedServer> servers = new ArrayList<>();
    final List<Sent> inOrder = new ArrayList<>();

    private final Random arrivals;
    private final Random turns;
    private final Random ids;
    private String latestFailingId;
    private final Map<String, Sent> sent = new LinkedHashMap<>();
    private final Deque<Sent> expiring = new ArrayDeque<>();
    private Instant nextArrival = time.instant();

    /** @param settings as in {@code retryFor=900 maximumSessions=5} */
    Traffic(int serverCount, int queueCount, int threshold, String settings) {
        this(Long.getLong("flow.seed", 1), serverCount, queueCount, threshold, settings);
    }

    Traffic(long seed, int serverCount, int queueCount, int threshold, String settings) {
        arrivals = new Random(seed);
        turns = new Random(arrivals.nextLong());
        ids = new Random(seed);
        PortSettings.Builder values = PortSettings.builder();
        Stream.of(("drainTimeout=0 " + settings).split(" ")).map(pair -> pair.split("="))
                .forEach(pair -> values.set(pair[0], pair[1], SettingSource.ADMIN_OBJECT));
        Stream.generate(() -> new QueueModel(threshold)).limit(queueCount).forEach(queues::add);
        queues.forEach(queue -> queue.roundTrip = Duration.ofMillis(1));
        for (int i = 0; i < serverCount; i++) {
            SimulatedServer server = new SimulatedServer(time, values.build(), Optional.empty());
            queues.forEach(queue -> server.consumers.add(
                    new ModelConsumer(queue, new Bean(), time, server::latestPort, false)));
            servers.add(server);
        }
    }

    private final class Bean implements ModelConsumer.Bean {
        @Override
        public Duration begin(String id) {
            Sent message = sent.get(id);
            message.firstDelivery = Objects.requireNonNullElse(message.firstDelivery, time.instant());
            message.failing = faultOf(message);
            if (message.lastFailure != null) {
                message.delays.add(seconds(message.lastFailure, null));
                redeliveries++;
            }
            message.deliveries++;
            message.rollbacks++;
            deliveries++;
            return nextDelivery(message);
        }

        @Override
        public Throwable end(String id) {
            Sent message = sent.get(id);
            if (message.processed != null) {
                throw new AssertionError(id + " was delivered after it had been processed");
            }
            if (message.failing.times() == 0) {
                message.processed = time.instant();
                return null;
            }
            message.failures++;
            message.lastFailure = time.instant();
            return message.failing.cause();
        }
    }

    private Fault faultOf(Sent message) {
        boolean fails = message.failures < message.fault.times() && (fault || !message.fault.mends());
        return fails && outage.times() == 0 ? message.fault : outage;
    }

    /** Returns how long a delivery of the message would take now. */
    Duration nextDelivery(Sent message) {
        Fault failing = faultOf(message);
        return failing.times() == 0 ? work : failing.takes();
    }

    /** Returns those of the servers that are up. */
    List<ListenerPort> ports() {
        return servers.stream().flatMap(server -> server.port().stream()).toList();
    }

    Sent sent(String id) {
        return sent.get(id);
    }

    Sent send(boolean healthy) {
        return send(healthy ? Fault.NONE : new Fault(Fault.ALWAYS, failureTakes, Fault.UNKNOWN, true));
    }

    List<Sent> send(Fault kind, int count) {
        return Stream.generate(() -> send(kind)).limit(count).toList();
    }

    /** Failing messages all go to the first queue. */
    private Sent send(Fault kind) {
        String id = (latestFailingId != null && ids.nextDouble() < sharedIds ? latestFailingId + "#" : "m")
                + sent.size();
        Sent message = send(id, queues.get(kind.times() == 0 ? sent.size() % queues.size() : 0), kind);
        latestFailingId = kind.times() == 0 ? latestFailingId : message.messageId();
        return message;
    }

    private Sent send(String id, QueueModel queue, Fault kind) {
        Sent message = new Sent(id, queue, kind, time.instant());
        sent.put(id, message);
        inOrder.add(message);
        message.priority = urgentShare > 0 && ids.nextDouble() < urgentShare ? 1 : 0;
        queue.put(id, message.priority);
        queue.putForeign(kind.times() == 0 ? foreign : 0);
        if (kind.times() == 0 && !lifetime.isZero()) {
            expiring.add(message);
        }
        return message;
    }

    /** A program that the ports know nothing of sends all moved messages again. Their times start anew. */
    void resend() {
        for (QueueModel queue : queues) {
            queue.backedOut.forEach(id -> send(id, queue, sent.get(id).fault));
            queue.backedOut.clear();
        }
    }

    /** Ends the steady arrivals, after the one that is already due. */
    void quiet() {
        perSecond = 1e-9;
        runFor(10);
    }

    void runFor(int seconds) {
        Instant end = time.instant().plusSeconds(seconds);
        while (time.instant().isBefore(end)) {
            arriveAndExpire();
            settle();
            Instant next = Collections.min(List.of(end, nextArrival, time.instant().plusSeconds(1)));
            for (SimulatedServer server : servers) {
                for (ModelConsumer consumer : server.consumers) {
                    next = consumer.nextEvent(next);
                }
            }
            time.advance(Duration.between(time.instant(), next));
        }
    }

    private void arriveAndExpire() {
        while (!nextArrival.isAfter(time.instant())) {
            arrive(arrivals.nextDouble());
            nextArrival = nextArrival.plusMillis(Math.round(-1000 * Math.log(1 - arrivals.nextDouble()) / perSecond));
        }
        while (!expiring.isEmpty() && expiring.peek().at.plus(lifetime).isBefore(time.instant())) {
            expire(expiring.remove());
        }
    }

    private void arrive(double draw) {
        double left = draw;
        for (Map.Entry<Fault, Double> share : mix.entrySet()) {
            left -= share.getValue();
            if (left < 0) {
                send(share.getKey());
                return;
            }
        }
        send(left >= failingShare);
    }

    /** Takes the message from its queue, unless it is being delivered. */
    void expire(Sent message) {
        message.expired |= message.queue.delete(message.id);
    }

    private void settle() {
        int turn = turns.nextInt(servers.size());
        for (int idle = 0; idle < servers.size(); turn++) {
            idle = servers.get(turn % servers.size()).step(turns) ? 0 : idle + 1;
            if (turn > 1_000_000) {
                throw new AssertionError("the ports go on without waiting");
            }
        }
        for (QueueModel queue : queues) {
            for (int i = queue.backedOut.size() - 1; i >= 0 && sent.get(queue.backedOut.get(i)).moved == null; i--) {
                sent.get(queue.backedOut.get(i)).moved = time.instant();
            }
        }
    }

    Stream<Sent> healthy() {
        return sent.values().stream().filter(message -> message.fault.times() == 0);
    }

    Stream<Sent> failing() {
        return sent.values().stream().filter(message -> message.fault.times() > 0);
    }

    long healthyProcessed() {
        return healthy().filter(message -> message.processed != null).count();
    }

    long moved() {
        return queues.stream().mapToLong(queue -> queue.backedOut.size()).sum();
    }

    /** Returns the seconds within which 95 % of the healthy messages have reached the bean, or are still waiting. */
    double healthyWait() {
        double[] waits = healthy().mapToDouble(message -> seconds(message.at, message.firstDelivery)).sorted()
                .toArray();
        return waits[(int) (0.95 * waits.length)];
    }

    /** Returns the most seconds from a failing message's first delivery to its end, or to now. */
    double longestRetried() {
        return failing().filter(message -> message.firstDelivery != null).mapToDouble(message ->
                seconds(message.firstDelivery, message.moved == null ? message.processed : message.moved)).max()
                .orElse(0);
    }

    double seconds(Instant from, Instant to) {
        return Duration.between(from, to == null ? time.instant() : to).toMillis() / 1000.0;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%d of %d healthy processed, 95 %% wait under %.1f s; %d of %d failing "
                + "moved, retried for up to %.0f s", healthyProcessed(), healthy().count(), healthyWait(), moved(),
                failing().count(), longestRetried());
    }
}
