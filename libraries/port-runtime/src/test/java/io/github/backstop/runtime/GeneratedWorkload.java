// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.runtime.Traffic.Sent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;

/** Servers, traffic and incidents, drawn from a seed. The same seed sends the same messages whatever the port does. */
final class GeneratedWorkload {

    /** A third of the profile's, which keeps a run short. */
    static final int RETRY_FOR = 300;
    private static final int INCIDENTS = 4;

    private enum Incident { BAD_BATCH, SLOW_BATCH, GOOD_BATCH, OUTAGE, PARTIAL_OUTAGE, RESTART, CRASH, VANISHING,
        FOREIGN_ROLLBACK }

    final Traffic traffic;
    final int sessions;
    /** How long a slow failure takes. */
    final Duration timeout;
    private final Random random;
    /** Of the arrivals in a partial outage. */
    private final double failingShare;
    private final List<String> story = new ArrayList<>();

    static GeneratedWorkload withProfile(long seed) {
        return new GeneratedWorkload(seed, 0, "profile=production keepOrder=false retryFor=" + RETRY_FOR);
    }

    static GeneratedWorkload withThreshold(long seed) {
        return new GeneratedWorkload(seed, 3, "maximumRetries=-1");
    }

    private GeneratedWorkload(long seed, int threshold, String settings) {
        random = new Random(new SplittableRandom(seed).nextLong());
        int servers = oneOf(List.of(1, 1, 2, 3));
        sessions = oneOf(List.of(1, 2, 5, 5, 10));
        timeout = Duration.ofSeconds(oneOf(List.of(3, 10, 30)));
        traffic = new Traffic(random.nextLong(), servers, 1, threshold, settings + " maximumSessions=" + sessions);
        traffic.perSecond = servers * oneOf(List.of(0.2, 0.5, 1.0));
        traffic.work = Duration.ofMillis(oneOf(List.of(20, 50, 200)));
        traffic.fault = false;
        // The share of the messages whose first timeouts alone would take a fifth of the sessions' time.
        double heavy = Math.min(0.05, 0.2 * servers * sessions / traffic.perSecond / timeout.toSeconds());
        traffic.mix.put(slow(Fault.ALWAYS), heavy * oneOf(List.of(0.0, 0.2, 0.2, 1.0)));
        traffic.mix.put(slow(1 + random.nextInt(2)), heavy * oneOf(List.of(0.0, 0.2)));
        traffic.mix.put(Fault.BAD, oneOf(List.of(0.0, 0.01)));
        traffic.mix.put(Fault.LOCK, oneOf(List.of(0.0, 0.01, 0.05)));
        traffic.sharedIds = seed % 4 == 3 ? 0.2 : 0;
        SplittableRandom shape = new SplittableRandom(~seed);
        traffic.urgentShare = shape.nextInt(3) == 0 ? 0.1 : 0;
        traffic.foreign = shape.nextInt(4) == 0 ? 2 : 0;
        failingShare = List.of(0.3, 0.9, 0.99).get(shape.nextInt(3));
        story.add(servers + " servers of " + sessions + " sessions, " + traffic.perSecond + " a second, "
                + traffic.mix + ", " + traffic.sharedIds + " with a shared id, " + traffic.urgentShare + " urgent, "
                + traffic.foreign + " foreign for each, partial outages of " + failingShare);
    }

    private <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private Fault slow(int times) {
        return new Fault(times, timeout, Fault.UNKNOWN, false);
    }

    /** @param pass runs the traffic for so many seconds */
    void play(IntConsumer pass) {
        for (int i = 0; i < INCIDENTS; i++) {
            pass.accept(10 + random.nextInt(150));
            Incident incident = oneOf(List.of(Incident.values()));
            story.add(incident + " at " + traffic.time.instant());
            play(incident, pass);
        }
        pass.accept(RETRY_FOR + 150);
    }

    private void play(Incident incident, IntConsumer pass) {
        switch (incident) {
            case BAD_BATCH -> traffic.send(Fault.BAD, oneOf(List.of(10, 40, 250, 700)));
            case SLOW_BATCH -> traffic.send(slow(oneOf(List.of(1, Fault.ALWAYS))), 4 * sessions);
            case GOOD_BATCH -> traffic.send(oneOf(List.of(Fault.NONE, Fault.LOCK)), 300);
            case OUTAGE -> {
                traffic.outage = new Fault(Fault.ALWAYS, oneOf(List.of(Fault.QUICK, timeout)),
                        oneOf(List.of(Fault.UNKNOWN, Fault.REFUSED)), true);
                pass.accept(oneOf(List.of(20, 100, RETRY_FOR + 100)));
                traffic.outage = Fault.NONE;
            }
            case PARTIAL_OUTAGE -> {
                traffic.fault = true;
                double healthy = 1 - traffic.mix.values().stream().mapToDouble(share -> share).sum();
                traffic.mix.put(Fault.PARTNER, failingShare * healthy);
                pass.accept(20 + random.nextInt(200));
                traffic.mix.remove(Fault.PARTNER);
                traffic.fault = false;
            }
            case RESTART -> traffic.servers.forEach(server -> {
                server.restart(Duration.ofSeconds(20));
                pass.accept(oneOf(List.of(1, 60)));
            });
            case CRASH -> oneOf(traffic.servers).kill(Duration.ofSeconds(oneOf(List.of(10, 300))));
            case VANISHING -> {
                traffic.send(Fault.BAD, 3);
                pass.accept(1 + random.nextInt(100));
                traffic.failing().forEach(traffic::expire);
            }
            case FOREIGN_ROLLBACK -> {
                for (Sent sent : traffic.send(Fault.NONE, oneOf(List.of(1, 50)))) {
                    sent.queue.rollBackElsewhere(sent.id);
                    sent.rollbacks++;
                }
            }
        }
    }

    @Override
    public String toString() {
        return String.join("; ", story);
    }
}
