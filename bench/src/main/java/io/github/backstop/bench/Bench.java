// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench;

import io.github.backstop.bench.estate.EstateScaling;
import io.github.backstop.bench.estate.Soak;
import io.github.backstop.bench.failures.BulkCost;
import io.github.backstop.bench.failures.FailedMessageScaling;
import io.github.backstop.bench.fleet.FleetScaling;
import io.github.backstop.bench.mdb.BeanThroughput;
import io.github.backstop.bench.mdb.WatchingCost;
import io.github.backstop.bench.report.Report;
import io.github.backstop.bench.scaling.InputScaling;
import io.github.backstop.bench.suite.Benchmark;
import io.github.backstop.bench.suite.DataSourceCost;
import io.github.backstop.bench.suite.OverlayTax;
import io.github.backstop.bench.suite.Setting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Runs the benchmarks and writes the report: {@code <short|full|smoke> <numbers> <results> <logs>}. */
public final class Bench {

    private static final Map<String, Supplier<Benchmark>> BENCHMARKS = new TreeMap<>(Map.ofEntries(
            Map.entry("0", BeanThroughput::new),
            Map.entry("1", OverlayTax::new),
            Map.entry("10", InputScaling::new),
            Map.entry("11", FailedMessageScaling::new),
            Map.entry("12", FleetScaling::new),
            Map.entry("13", EstateScaling::new),
            Map.entry("14", Soak::new),
            Map.entry("15", DataSourceCost::new),
            Map.entry("16", WatchingCost::new),
            Map.entry("17", () -> BulkCost.ROUND_TRIPS),
            Map.entry("18", () -> BulkCost.TIMES),
            Map.entry("19", () -> BulkCost.HEAP),
            Map.entry("20", () -> BulkCost.KILLS),
            Map.entry("21", () -> BulkCost.HEAP_OF_LISTS)));

    private Bench() {
    }

    public static void main(String[] arguments) throws IOException {
        run(Form.named(arguments[0]), Arrays.asList(arguments[1].split(",")), Path.of(arguments[2]),
                Path.of(arguments[3]));
    }

    /**
     * @param numbers of the benchmarks
     * @param results a directory of the day's date is made or replaced in it
     */
    static void run(Form form, List<String> numbers, Path results, Path logs) throws IOException {
        if (!BENCHMARKS.keySet().containsAll(numbers)) {
            throw new IllegalArgumentException("bench.only=" + numbers + "; the benchmarks are " + BENCHMARKS.keySet());
        }
        Instant begin = Instant.now();
        String before = Machine.load();
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        Path directory = results.resolve(today.toString());
        Report report = new Report(directory, List.of("# Benchmarks, " + today + ", " + form.name() + " form", "",
                Machine.processor() + "; " + Machine.system() + "; " + Machine.java() + ".", "",
                Machine.versions() + ".", "",
                "Figures are medians over rounds (smallest..greatest). In a round all contestants have a slice in turn;"
                + " ratios compare slices of the same round. \"A/A\" is a contestant against a second one of its kind."
                + " Where its median is off by more than 15 %, or a round by a factor of two, no ratio is printed.",
                "",
                "How to repeat it: `mvn -Pbench -pl bench -am -Dbench.form=" + form.name() + "`. Every value is in"
                + " [raw.csv](raw.csv)."));
        Setting setting = new Setting(form, report, logs.toAbsolutePath());
        for (Map.Entry<String, Supplier<Benchmark>> benchmark : BENCHMARKS.entrySet()) {
            if (numbers.contains(benchmark.getKey())) {
                System.out.println("benchmark " + benchmark.getKey() + " ...");
                report.add(benchmark.getValue().get().run(setting));
            }
        }
        report.write(List.of("Load averages (1, 5, 15 minutes) before: " + before + "; after: " + Machine.load()
                + ". It took " + Duration.between(begin, Instant.now()).toSeconds() + " s."));
        System.out.println("report: " + directory.resolve("README.md"));
    }
}
