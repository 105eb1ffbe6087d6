// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Benchmark;
import io.github.backstop.bench.suite.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Benchmark 16: what the check and the periodic work cost a large estate on Payara Micro, with PostgreSQL. */
public final class WatchingCost implements Benchmark {
    private static final int FACTOR = 10;
    private static final int CHECKS = 3;
    private static final double MOST_GROWTH = 1.25;
    private static final int CHECK_LIMIT_SECONDS = 40;
    private static final int DATABASE_MILLIS = 20;
    private static final Pattern GAP = Pattern.compile("NO_ANSWER|no answer|did not answer|could not be asked");

    private interface Gauge {
        double of(FleetTestbed bed) throws Exception;
    }

    private record CheckCost(double reads, double megabytes) { }

    private final Section section = new Section("16. Watching a large estate");
    private int ports;
    private int seconds;

    @Override
    public Section run(Setting setting) throws IOException {
        boolean smoke = setting.form().name().equals("smoke");
        ports = smoke ? FACTOR : 100;
        seconds = smoke ? 6 : 60;
        Path earlierArchives = earlierArchives();
        try (FleetTestbed current = new FleetTestbed(setting.logs(), ports)) {
            current.addServer(PayaraMicro.ARCHIVES);
            compareChecks(current, setting.logs());
            try (FleetTestbed earlier = new FleetTestbed(setting.logs(), ports)) {
                earlier.addServer(earlierArchives);
                earlier.awaitStart();
                comparePeriodicWork(List.of(current, earlier));
            }
            checkTwoServers(current);
        } catch (Exception e) {
            throw new IOException(e);
        }
        return section;
    }

    private static Path earlierArchives() {
        Path adapter = Path.of(System.getProperty("bench.earlier", ""));
        boolean isAdapter = adapter.endsWith("backstop.rar") && Files.isRegularFile(adapter);
        if (!isAdapter || !Files.isRegularFile(adapter.resolveSibling("backstop-console.war"))) {
            throw new IllegalArgumentException("bench.earlier must be the absolute path of deploy/backstop.rar in an "
                    + "earlier release's distribution, but is '" + adapter + "'");
        }
        return adapter.toAbsolutePath().getParent();
    }

    private void compareChecks(FleetTestbed current, Path logs) throws Exception {
        CheckCost few;
        try (FleetTestbed small = new FleetTestbed(logs, ports / FACTOR)) {
            small.addServer(PayaraMicro.ARCHIVES);
            small.awaitStart();
            current.awaitStart();
            few = checkCost(small);
        }
        CheckCost many = checkCost(current);
        requireComplete(FleetTestbed.check(current.first(), false));
        section.table(new Table("check", ports / FACTOR + " ports", ports + " ports")
                .row(row("reads", few.reads(), many.reads()))
                .row(row("MB allocated", few.megabytes(), many.megabytes())));
        reach(FACTOR + 1, "check of ten times the ports: reads", many.reads() / few.reads());
        reach(FACTOR + 1, "check of ten times the ports: allocation", many.megabytes() / few.megabytes());
    }

    /** Counting allocates, so it is done in the run that warms up. */
    private static CheckCost checkCost(FleetTestbed bed) throws Exception {
        bed.first().ask("count");
        FleetTestbed.check(bed.first(), false);
        double reads = Double.parseDouble(bed.first().ask("reads"));
        if (reads == 0) {
            throw new IllegalStateException("this JDK does not trace the reads of MBeans");
        }
        List<Double> megabytes = new ArrayList<>();
        for (int i = 0; i < CHECKS; i++) {
            TimeUnit.SECONDS.sleep(2); // or the check would reuse the last poll of the queues
            double before = bed.allocatedMegabytes();
            FleetTestbed.check(bed.first(), false);
            megabytes.add(bed.allocatedMegabytes() - before);
        }
        return new CheckCost(reads, Sample.of(megabytes).median());
    }

    /** @param beds of this version and of the earlier release, which run side by side */
    private void comparePeriodicWork(List<FleetTestbed> beds) throws Exception {
        Table table = new Table(seconds + " s with " + ports + " ports", "this version", "the earlier release");
        int warmUp = seconds / 3;
        send(beds, warmUp);
        double[] log = read(beds, FleetTestbed::logMegabytes);
        send(beds, seconds);
        compare(table, "a message a second on each port: MB of log", log, read(beds, FleetTestbed::logMegabytes));
        for (FleetTestbed bed : beds) {
            bed.awaitPublishedCommits(warmUp + seconds);
        }

        double[] cpu = read(beds, FleetTestbed::cpuSeconds);
        double[] allocated = read(beds, FleetTestbed::allocatedMegabytes);
        log = read(beds, FleetTestbed::logMegabytes);
        TimeUnit.SECONDS.sleep(seconds);
        compare(table, "idle: CPU seconds", cpu, read(beds, FleetTestbed::cpuSeconds));
        compare(table, "idle: MB allocated", allocated, read(beds, FleetTestbed::allocatedMegabytes));
        table.row(row("idle: MB of log", growth(log, read(beds, FleetTestbed::logMegabytes))));
        section.table(table.row(row("database connections", read(beds, FleetTestbed::databaseConnections))));
    }

    private static void send(List<FleetTestbed> beds, int seconds) {
        long start = System.nanoTime();
        for (int second = 1; second <= seconds; second++) {
            beds.forEach(FleetTestbed::sendToEachPort);
            LatencyProxy.sleepUntil(start + TimeUnit.SECONDS.toNanos(second));
        }
    }

    private void checkTwoServers(FleetTestbed bed) throws Exception {
        bed.addServer(PayaraMicro.ARCHIVES);
        bed.awaitStart();
        bed.databaseRoundTrip(DATABASE_MILLIS);
        long start = System.nanoTime();
        String report = FleetTestbed.check(bed.first(), true);
        reach(CHECK_LIMIT_SECONDS, "seconds for check --fleet on two servers, " + DATABASE_MILLIS
                + " ms from the database", (System.nanoTime() - start) / 1e9);
        requireComplete(report);
        if (report.lines().filter(line -> line.contains("2 servers have it")).count() != ports) {
            throw new IllegalStateException("the check has not seen each port on both servers: " + report);
        }
        section.say("After that check, the two servers hold " + (int) bed.databaseConnections() + " connections.");
    }

    private static void requireComplete(String report) {
        if (GAP.matcher(report).find()) {
            throw new IllegalStateException("the check is incomplete: " + report);
        }
    }

    private static double[] read(List<FleetTestbed> beds, Gauge gauge) throws Exception {
        return new double[] {gauge.of(beds.get(0)), gauge.of(beds.get(1))};
    }

    private static double[] growth(double[] before, double[] after) {
        return new double[] {after[0] - before[0], after[1] - before[1]};
    }

    private void compare(Table table, String figure, double[] before, double[] after) {
        double[] used = growth(before, after);
        table.row(row(figure, used));
        reach(MOST_GROWTH, figure + ", this version / the earlier release", used[0] / used[1]);
    }

    private static List<String> row(String figure, double... values) {
        List<String> cells = Stream.concat(Stream.of(figure), Arrays.stream(values).mapToObj(Sample::number)).toList();
        System.out.println("  " + String.join(" | ", cells));
        return cells;
    }

    private void reach(double most, String figure, double value) {
        section.reach(Reach.atMost(most, figure, Sample.of(List.of(value)), true));
    }
}
