// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.estate;

import com.ibm.mq.MQException;
import io.github.backstop.bench.estate.Figures.Figure;
import io.github.backstop.bench.estate.Figures.Growth;
import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Benchmark;
import io.github.backstop.bench.suite.Setting;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Benchmark 13: ten times the ports, the failed messages and the messages that wait in an outage. */
public final class EstateScaling implements Benchmark {
    private static final int FACTOR = 10;
    private static final Duration REFRESH = Duration.ofSeconds(2);
    /** Longer than a shared connection stays idle, and than the console waits for late causes. */
    private static final Duration SETTLING = Duration.ofSeconds(6);
    private static final int WATCH_SECONDS = 60;
    private static final int NEVER = 86_400;
    /** So that a port attempts only when it is told to. */
    private static final int LONG_PAUSE_SECONDS = 60;
    private static final int REPEATS = 3;
    private static final int MOST_CALLS_A_SECOND = 100;
    private static final int MOST_SHARED_CONNECTIONS = 10;

    private interface Job {
        /** @param timed false for a run that only warms up, or only shows that the benchmark works */
        void run(Estate estate, int size, Figures figures, boolean timed) throws IOException, MQException;
    }

    private final Section section = new Section("13. A large estate");

    @Override
    public Section run(Setting setting) throws IOException {
        section.say("Ports with profile=production, the journal and the console's services have a JVM of their own. A "
                + "proxy counts their round trips, with SHARECNV(1). Each figure is one reading, after a warm-up.");
        boolean smoke = setting.form().name().equals("smoke");
        try {
            compare("ports", smoke ? 2 : 20, this::ports, setting);
            compare("failed messages", smoke ? 200 : 10_000, EstateScaling::backoutQueue, setting);
            compare("waiting messages", smoke ? 250 : 5000, EstateScaling::outage, setting);
        } catch (MQException e) {
            throw new IOException(e);
        }
        return section;
    }

    private void compare(String unit, int size, Job job, Setting setting) throws IOException, MQException {
        boolean timed = !setting.form().name().equals("smoke");
        try (Estate estate = new Estate(setting.logs().resolve("estate-" + unit.replace(' ', '-') + ".log"), true)) {
            measure(estate, job, size, false);
            List<Figure> small = measure(estate, job, size, timed);
            List<Figure> large = measure(estate, job, FACTOR * size, timed);
            Table table = new Table(unit, String.valueOf(size), String.valueOf(FACTOR * size), "ratio");
            for (int i = 0; i < small.size(); i++) {
                Figure one = small.get(i);
                double ratio = large.get(i).value() / Math.max(one.resolution(), one.value());
                table.row(one.name(), Sample.number(one.value()), Sample.number(large.get(i).value()),
                        Sample.number(ratio));
                reach(one.growth().allowed, "ten times the " + unit + ": " + one.name(), ratio);
            }
            section.table(table);
        }
    }

    private void reach(double most, String figure, double value) {
        section.reach(Reach.atMost(most, figure, Sample.of(List.of(value)), true));
    }

    private static List<Figure> measure(Estate estate, Job job, int size, boolean timed)
            throws IOException, MQException {
        Waits.pause(timed ? SETTLING : Duration.ZERO); // or the first reading of the heap would include the last job
        Figures figures = new Figures(estate);
        job.run(estate, size, figures, timed);
        estate.ask(Request.RESTART_ADAPTER);
        estate.discardMessages();
        estate.ask(Request.INDEX);
        return figures.all();
    }

    private void ports(Estate estate, int ports, Figures figures, boolean timed) throws IOException, MQException {
        int first = estate.defineQueues(ports);
        figures.measure("start", true,
                () -> estate.ask(Request.DEPLOY, first, ports, 1, WATCH_SECONDS, LONG_PAUSE_SECONDS));
        figures.measure("a poison and a good message each", true, () -> {
            for (int port = first; port < first + ports; port++) {
                estate.put(Estate.input(port), 2, i -> i == 0);
            }
            estate.awaitDelivery(first, ports, ports);
        });
        figures.measure("first index", true, () -> estate.ask(Request.INDEX));
        Waits.pause(timed ? SETTLING : Duration.ZERO);
        int connections = estate.connections();
        figures.add("idle connections", connections, Growth.COUNT);
        // The first seconds of a page use up what the budget has saved, and read the new messages' causes again.
        // After half a minute, the index asks once more for the queues that it found before the watch did.
        keepOverviewOpen(estate, timed ? Duration.ofSeconds(40) : Duration.ZERO);
        double rate = keepOverviewOpen(estate, timed ? Duration.ofSeconds(WATCH_SECONDS) : REFRESH);
        figures.add("open overview, round trips a second", rate, Growth.COUNT);
        figures.add("threads", estate.ask(Request.THREADS), Growth.COUNT);
        figures.noteHeap(Growth.MEASURED);
        if (timed) {
            reach(2 * ports + MOST_SHARED_CONNECTIONS, "connections of " + ports + " idle ports", connections);
            reach(Math.min(ports, MOST_CALLS_A_SECOND), "round trips a second for an overview of " + ports, rate);
        }
    }

    /** Returns the round trips a second. */
    private static double keepOverviewOpen(Estate estate, Duration time) throws IOException {
        long calls = estate.roundTrips();
        long start = System.nanoTime();
        while (System.nanoTime() - start < time.toNanos()) {
            estate.ask(Request.OVERVIEW);
            Waits.pause(REFRESH);
        }
        return (estate.roundTrips() - calls) / ((System.nanoTime() - start) / 1e9);
    }

    private static void backoutQueue(Estate estate, int depth, Figures figures, boolean timed)
            throws IOException, MQException {
        int port = estate.defineQueues(1);
        estate.put(Estate.backout(port), depth, any -> true);
        estate.ask(Request.DEPLOY, port, 1, 1, NEVER, LONG_PAUSE_SECONDS);
        figures.measure("first index", true, () -> estate.ask(Request.INDEX));
        Waits.pause(SETTLING);
        estate.ask(Request.INDEX); // these messages have no causes, so they are read once more
        estate.ask(Request.POLL);
        figures.measure(REPEATS + " refreshes, with one leaving before each", false, () -> {
            for (int left = depth - 1; left >= depth - REPEATS; left--) {
                estate.take(Estate.backout(port));
                Waits.pause(REFRESH);
                estate.ask(Request.POLL);
                if (estate.ask(Request.OVERVIEW) != left) {
                    throw new IllegalStateException("the overview does not show " + left + " failed messages");
                }
            }
        });
        figures.noteHeap(Growth.MEASURED);
    }

    private static void outage(Estate estate, int waiting, Figures figures, boolean timed)
            throws IOException, MQException {
        int port = estate.defineQueues(1);
        estate.put(Estate.input(port), waiting, any -> false);
        estate.ask(Request.BEGIN_OUTAGE);
        figures.measure("start until the pause", false, () -> {
            estate.ask(Request.DEPLOY, port, 1, 4, 0, LONG_PAUSE_SECONDS);
            estate.ask(Request.AWAIT_PAUSE);
        });
        figures.measure(REPEATS + " attempts", false, () -> {
            for (int i = 0; i < REPEATS; i++) {
                estate.ask(Request.ATTEMPT);
            }
        });
        figures.noteHeap(Growth.NONE);
        figures.measure("delivering them afterwards", true, () -> {
            estate.ask(Request.END_OUTAGE);
            estate.awaitDelivery(port, 1, 0);
        });
    }
}
