// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Setting;
import java.util.ArrayList;
import java.util.List;

/** What opening and closing a session costs while many beans keep theirs open. */
final class AllocationCost implements Experiment {

    private static final int UNCLOSED = 200;
    private static final int ALLOCATIONS = 50_000;
    private static final int WARM_UP_ROUNDS = 5;

    /** The server needs one message-driven bean. */
    @Override
    public List<Scenario> scenarios() {
        return List.of(new Scenario(Receiver.Kind.PRODUCTION.with(1), 0));
    }

    @Override
    public int warmUpSeconds(Effort effort) {
        return 0;
    }

    @Override
    public void run(Testbed bed, Setting setting, Section section) throws Exception {
        bed.roundTrip(0);
        Table table = new Table(UNCLOSED + " unclosed sessions", "microseconds without them", "with / without");
        for (String factory : List.of("jms/other", "jms/large")) {
            List<Double> times = new ArrayList<>();
            List<Double> ratios = new ArrayList<>();
            for (int round = -WARM_UP_ROUNDS; round < Effort.of(setting.form()).rounds(); round++) {
                double alone = micros(bed, 0, factory);
                double beside = micros(bed, UNCLOSED, factory);
                if (round >= 0) {
                    times.add(alone);
                    ratios.add(beside / alone);
                }
            }
            String where = factory.equals("jms/large") ? "in the same pool" : "in another pool";
            table.row(where, Sample.of(times).toString(), Sample.of(ratios).toString());
            section.reach(Reach.atMost(2, "an allocation beside unclosed sessions " + where, Sample.of(ratios), true));
        }
        section.table(table);
    }

    private static double micros(Testbed bed, int sessions, String factory) throws Exception {
        return Double.parseDouble(bed.server.ask("allocate", "sessions", sessions, "factory", factory,
                "times", ALLOCATIONS));
    }
}
