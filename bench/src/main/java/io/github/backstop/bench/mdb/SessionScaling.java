// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Setting;
import java.util.List;

/** Throughput by sessions and latency, for each consumer and the peers. */
final class SessionScaling implements Experiment {

    private record Row(int millis, int sessions) {
        Scenario of(Receiver.Kind kind) {
            return new Scenario(kind.with(sessions), millis);
        }

        @Override
        public String toString() {
            return millis + " ms, " + sessions + " sessions";
        }
    }

    private static final List<Row> ROWS = List.of(new Row(0, 1), new Row(0, 10), new Row(2, 1), new Row(2, 10),
            new Row(2, 30));

    @Override
    public List<Scenario> scenarios() {
        return ROWS.stream().flatMap(row -> Receiver.Kind.compared().stream().map(row::of)).toList();
    }

    @Override
    public void run(Testbed bed, Setting setting, Section section) throws Exception {
        Rates rates = new Rates(bed, scenarios(), setting);
        Table table = new Table("added round trip", "receiver", "per second", "vs bare loop", "vs ActiveMQ",
                "round trips per message");
        for (Row row : ROWS) {
            for (Receiver.Kind kind : Receiver.Kind.compared()) {
                table.row(row.toString(), kind.title, rates.of(row.of(kind)).toString(),
                        rates.ratio(row.of(kind), row.of(Receiver.Kind.BARE)).toString(),
                        rates.ratio(row.of(kind), row.of(Receiver.Kind.ACTIVEMQ)).toString(),
                        rates.roundTrips(row.of(kind)));
            }
        }
        section.table(table);
        for (Row row : List.of(new Row(2, 10), new Row(2, 30))) {
            section.reach(target(0.75, rates, row, Receiver.Kind.DEFAULT, Receiver.Kind.BARE));
        }
        section.reach(target(0.65, rates, new Row(0, 10), Receiver.Kind.DEFAULT, Receiver.Kind.ACTIVEMQ));
    }

    private static Reach target(double least, Rates rates, Row row, Receiver.Kind one, Receiver.Kind other) {
        return Reach.atLeast(least, one.title + " / " + other.title + ", " + row,
                rates.ratio(row.of(one), row.of(other)), true);
    }
}
