// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.fleet;

import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Benchmark;
import io.github.backstop.bench.suite.Setting;
import io.github.backstop.fleet.member.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.management.JMException;

/** Benchmark 12: the console's overview for 5 and for 50 servers with 100 ports each. Needs PostgreSQL's programs. */
public final class FleetScaling implements Benchmark {
    private static final int ALLOWED_RATIO = 2;
    private static final int WARM_UPS = 3;
    private static final int ROUNDS = 7;
    private static final Duration SLICE = Duration.ofMillis(250);

    private record Times(double overview, double firstRead) {
    }

    @Override
    public Section run(Setting setting) throws IOException {
        Path scratch = Files.createTempDirectory("backstop-fleet");
        try (Schemas postgres = new Schemas()) {
            Section section = new Section("12. Several servers").say("One real console renders the overview, without "
                    + "HTTP. The other servers are rows in PostgreSQL. Each server has " + SimulatedFleet.PORTS
                    + " ports.");
            Table table = new Table("servers", "5", "50", "50 / 5");
            for (int elsewhere : new int[] {0, SimulatedFleet.PORTS / 2}) {
                try (SimulatedFleet small = new SimulatedFleet(5, elsewhere, postgres, scratch);
                        SimulatedFleet large = new SimulatedFleet(50, elsewhere, postgres, scratch)) {
                    String layout = elsewhere == 0 ? "" : ", " + elsewhere + " ports only elsewhere";
                    section.reach(Reach.atMost(ALLOWED_RATIO, "Overview" + layout + ": time at 10 times the servers",
                            compare(small, large, layout, table, setting), true));
                }
            }
            return section.table(table);
        } catch (JMException | SQLException e) {
            throw new IOException(e);
        } finally {
            try (Stream<Path> files = Files.walk(scratch)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /** Adds two rows to the table, and returns the ratio of the overview's times. */
    private static Sample compare(SimulatedFleet small, SimulatedFleet large, String layout, Table table,
            Setting setting) throws IOException, SQLException {
        List<Times> few = new ArrayList<>();
        List<Times> many = new ArrayList<>();
        for (int round = setting.form().name().equals("smoke") ? ROUNDS - 1 : -WARM_UPS; round < ROUNDS; round++) {
            Times five = measure(small);
            Times fifty = measure(large);
            if (round >= 0) {
                few.add(five);
                many.add(fifty);
                setting.report().raw("12 overview" + layout, "5", round, "ms", five.overview());
                setting.report().raw("12 overview" + layout, "50", round, "ms", fifty.overview());
            }
        }
        Sample ratio = Sample.paired(many, few, (fifty, five) -> fifty.overview() / five.overview());
        table.row("Overview" + layout + ", ms", sample(few, Times::overview), sample(many, Times::overview),
                ratio.toString());
        table.row("First read of the database" + layout + ", ms", sample(few, Times::firstRead),
                sample(many, Times::firstRead),
                Sample.paired(many, few, (fifty, five) -> fifty.firstRead() / five.firstRead()).toString());
        return ratio;
    }

    private static String sample(List<Times> times, Function<Times, Double> figure) {
        return Sample.of(times.stream().map(figure).toList()).toString();
    }

    private static Times measure(SimulatedFleet fleet) throws IOException, SQLException {
        fleet.report();
        Instant deadline = Instant.now().plusSeconds(60);
        while (!fleet.overview()) {
            if (Instant.now().isAfter(deadline)) {
                throw new IOException("the overview does not show every server and its queue figures");
            }
        }
        long start = System.nanoTime();
        int pages = 0;
        for (; System.nanoTime() - start < SLICE.toNanos(); pages++) {
            if (!fleet.overview()) {
                throw new IOException("the overview lost a server or its queue figures");
            }
        }
        double overview = millisSince(start) / pages;
        start = System.nanoTime();
        try (Fleet newcomer = fleet.newcomer()) {
            newcomer.view();
            return new Times(overview, millisSince(start));
        }
    }

    private static double millisSince(long start) {
        return (System.nanoTime() - start) / 1e6;
    }
}
