// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Setting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The time from put to bean at a steady rate that every receiver can sustain. */
final class PutLatency implements Experiment {

    private static final int PER_SECOND = 200;

    @Override
    public List<Scenario> scenarios() {
        return Receiver.Kind.compared().stream().map(kind -> new Scenario(kind.with(10), 2)).toList();
    }

    @Override
    public void run(Testbed bed, Setting setting, Section section) throws Exception {
        Effort effort = Effort.of(setting.form());
        Map<Scenario, List<Double>> latencies = new LinkedHashMap<>();
        for (int round = 0; round < effort.rounds(); round++) {
            for (Scenario scenario : scenarios()) {
                latencies.computeIfAbsent(scenario, key -> new ArrayList<>())
                        .addAll(scenario.latencies(bed, (int) (PER_SECOND * effort.sliceSeconds()), PER_SECOND));
            }
        }
        Table table = new Table("2 ms, 10 sessions, " + PER_SECOND + " puts a second", "p50, ms", "p99, ms");
        latencies.forEach((scenario, millis) -> {
            List<Double> sorted = millis.stream().sorted().toList();
            table.row(scenario.receiver().kind().title, Sample.number(sorted.get(sorted.size() / 2)),
                    Sample.number(sorted.get(sorted.size() * 99 / 100)));
        });
        section.table(table);
    }
}
