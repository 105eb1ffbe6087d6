// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Setting;
import java.util.List;
import java.util.stream.Stream;

/** The production profile against the bare loop, where the processors are the limit. Short enough for profiling. */
final class ManySessions implements Experiment {
    private static final List<Integer> SESSIONS = List.of(10, 30);

    private static Scenario scenario(Receiver.Kind kind, int sessions) {
        return new Scenario(kind.with(sessions), 2);
    }

    @Override
    public List<Scenario> scenarios() {
        return SESSIONS.stream().flatMap(sessions -> Stream.of(Receiver.Kind.PRODUCTION, Receiver.Kind.BARE)
                .map(kind -> scenario(kind, sessions))).toList();
    }

    @Override
    public void run(Testbed bed, Setting setting, Section section) throws Exception {
        Rates rates = new Rates(bed, scenarios(), setting);
        Table table = new Table("profile=production, 2 ms", "per second", "vs bare loop", "round trips per message");
        for (int sessions : SESSIONS) {
            Scenario port = scenario(Receiver.Kind.PRODUCTION, sessions);
            Sample ratio = rates.ratio(port, scenario(Receiver.Kind.BARE, sessions));
            table.row(sessions + " sessions", rates.of(port).toString(), ratio.toString(), rates.roundTrips(port));
            section.reach(Reach.atLeast(0.9, "profile=production / bare XA loop, " + sessions + " sessions", ratio,
                    true));
        }
        section.table(table);
    }
}
