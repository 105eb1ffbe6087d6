// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.mdb.app.MeteredBean;
import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Backlogs on this adapter and on the one that {@code bench.earlier} names. Each has a server of its own, so that
 * neither changes how the JIT compiles the other's container, and they take turns.
 *
 * @param poison    whether backlogs with 1 % poison follow each healthy one
 * @param perSecond about the port's rate, which decides the size of a backlog
 */
record EarlierRelease(Receiver port, boolean poison, int perSecond) {

    static final EarlierRelease PRODUCTION = new EarlierRelease(Receiver.Kind.PRODUCTION.with(30), false, 3_000);
    static final EarlierRelease POISON = new EarlierRelease(Receiver.Kind.DEFAULT.with(10), true, 1_000);
    static final EarlierRelease ONE_SESSION = new EarlierRelease(Receiver.Kind.DEFAULT.with(1), false, 100);

    private static final List<String> NAMES = List.of("this version", "the earlier release");
    private static final Map<MeteredBean.Action, String> POISON_TITLES = Map.of(
            MeteredBean.Action.THROW, ", 1 % throw", MeteredBean.Action.REFUSE, ", 1 % roll back");
    /** The difference is expected to be small. */
    private static final int MORE_ROUNDS = 4;

    private record Run(int side, Scenario scenario) { }

    void run(Setting setting, Section section) throws Exception {
        Path given = Path.of(System.getProperty("bench.earlier", ""));
        if (!Files.isRegularFile(given)) {
            throw new IllegalArgumentException("bench.earlier must be the absolute path of an earlier release's RAR, "
                    + "but is '" + given + "'");
        }
        Path adapter = Files.copy(given, Files.createTempDirectory(Files.createDirectories(setting.logs()), "earlier")
                .resolve("backstop.rar").toAbsolutePath());
        try (Testbed current = new Testbed(setting.logs(), List.of(port), false);
                Testbed earlier = new Testbed(setting.logs(), List.of(port), false, adapter)) {
            current.awaitStart();
            earlier.awaitStart();
            compare(List.of(current, earlier), setting, section);
        }
    }

    private List<Scenario> scenarios(int roundTripMillis) {
        Scenario healthy = new Scenario(port, roundTripMillis);
        return poison ? List.of(healthy, healthy.with(MeteredBean.Action.THROW),
                healthy.with(MeteredBean.Action.REFUSE)) : List.of(healthy);
    }

    private void compare(List<Testbed> beds, Setting setting, Section section) throws Exception {
        Effort effort = Effort.of(setting.form());
        int messages = (int) (effort.sliceSeconds() * perSecond);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(effort.warmUpSeconds());
        do {
            for (Testbed bed : beds) {
                for (Scenario fast : scenarios(0)) {
                    fast.drain(bed, messages);
                }
            }
        } while (System.nanoTime() - end < 0);

        List<Scenario> scenarios = scenarios(2);
        Map<Run, List<Double>> rates = new HashMap<>();
        for (int round = 0; round < MORE_ROUNDS * effort.rounds(); round++) {
            for (int side : List.of(round % 2, 1 - round % 2)) {
                for (Scenario scenario : scenarios) {
                    double rate = scenario.drain(beds.get(side), messages);
                    rates.computeIfAbsent(new Run(side, scenario), run -> new ArrayList<>()).add(rate);
                    setting.report().raw(scenario.toString(), NAMES.get(side), round, "per second", rate);
                }
            }
        }
        String title = port.kind().title + ", " + port.sessions() + " sessions";
        Table table = new Table(title + ", 2 ms", "per second", "round trips per message");
        for (int side = 0; side < beds.size(); side++) {
            for (Scenario scenario : scenarios) {
                table.row(NAMES.get(side) + POISON_TITLES.getOrDefault(scenario.action(), ""),
                        Sample.of(rates.get(new Run(side, scenario))).toString(),
                        Sample.number(scenario.countCalls(beds.get(side), messages)));
            }
        }
        section.table(table);
        List<Double> healthy = rates.get(new Run(0, scenarios.get(0)));
        section.reach(Reach.atLeast(1, "this version / the earlier release, " + title,
                ratio(healthy, rates.get(new Run(1, scenarios.get(0)))), true));
        for (Scenario poisoned : scenarios.subList(1, scenarios.size())) {
            section.reach(Reach.atLeast(0.85, NAMES.get(0) + POISON_TITLES.get(poisoned.action()) + ": with / without",
                    ratio(rates.get(new Run(0, poisoned)), healthy), true));
        }
    }

    private static Sample ratio(List<Double> rates, List<Double> others) {
        return Sample.paired(rates, others, (one, other) -> one / other);
    }
}
