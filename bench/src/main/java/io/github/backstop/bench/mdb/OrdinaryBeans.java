// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.mdb.app.MeteredBean;
import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What beans that reply and write a row cost with one session and 2 ms, beside ActiveMQ with the same bean. */
final class OrdinaryBeans implements Experiment {

    /** The targets: at most so many round trips per message, and at least this ratio to the peer's rate. */
    private record Row(String title, Scenario port, Scenario peer, double roundTrips, double ratio) { }

    private static final int COUNTED_MESSAGES = 200;
    private static final Receiver PORT = Receiver.Kind.PRODUCTION.with(1);
    private static final Receiver BATCHES = PORT.variant("BATCH", Map.of("maximumMessages", "10"));
    private static final Receiver LOCAL = PORT.variant("LOCAL", Map.of("localTransaction", "true"));
    private static final Receiver ACTIVEMQ = Receiver.Kind.ACTIVEMQ.with(1);
    private static final Receiver ACTIVEMQ_BATCHES = ACTIVEMQ.variant("BATCH",
            Map.of("enableBatch", "true", "maxMessagesPerBatch", "10"));
    private static final List<Row> ROWS = List.of(
            row("replies and writes a row", MeteredBean.Action.REPLY_AND_ROW, PORT, ACTIVEMQ, 6.6, 0.75),
            row("replies", MeteredBean.Action.REPLY_WITH_PRODUCER, PORT, ACTIVEMQ, 5.6, 0.7),
            row("empty", MeteredBean.Action.NOTHING, PORT, ACTIVEMQ, 4.4, 0.45),
            row("empty", MeteredBean.Action.NOTHING, PORT, Receiver.Kind.BARE.with(1), 4.4, 0.9),
            row("replies and writes a row, batches", MeteredBean.Action.REPLY_AND_ROW, BATCHES, ACTIVEMQ, 3, 1.5),
            row("replies and writes a row, batches", MeteredBean.Action.REPLY_AND_ROW, BATCHES, ACTIVEMQ_BATCHES, 3, 0),
            row("writes a row, batches", MeteredBean.Action.ROW, BATCHES, ACTIVEMQ, 2, 1.5),
            row("writes a row, batches", MeteredBean.Action.ROW, BATCHES, ACTIVEMQ_BATCHES, 2, 0),
            row("empty, local transaction", MeteredBean.Action.NOTHING, LOCAL, ACTIVEMQ, 2.4, 0.8));

    private static Row row(String title, MeteredBean.Action action, Receiver port, Receiver peer, double roundTrips,
                           double ratio) {
        return new Row(title, new Scenario(port, 2).with(action), new Scenario(peer, 2).with(action), roundTrips,
                ratio);
    }

    @Override
    public List<Scenario> scenarios() {
        return ROWS.stream().flatMap(row -> Stream.of(row.port(), row.peer())).distinct().toList();
    }

    @Override
    public void run(Testbed bed, Setting setting, Section section) throws Exception {
        Rates rates = new Rates(bed, scenarios(), setting);
        Map<Scenario, Double> roundTrips = new HashMap<>();
        for (Scenario scenario : scenarios()) {
            long before = bed.roundTrips(scenario.receiver());
            scenario.drain(bed, COUNTED_MESSAGES);
            roundTrips.put(scenario, (bed.roundTrips(scenario.receiver()) - before) / (double) COUNTED_MESSAGES);
        }
        Table table = new Table("2 ms, one session", "round trips", "per second", "peer", "its round trips",
                "its rate", "port / peer");
        for (Row row : ROWS) {
            Receiver receiver = row.peer().receiver();
            String peer = receiver.kind().title + (receiver.equals(ACTIVEMQ_BATCHES) ? " with enableBatch" : "");
            Sample ratio = rates.ratio(row.port(), row.peer());
            table.row(row.title(), Sample.number(roundTrips.get(row.port())), rates.of(row.port()).toString(), peer,
                    Sample.number(roundTrips.get(row.peer())), rates.of(row.peer()).toString(), ratio.toString());
            if (row.ratio() > 0) {
                section.reach(Reach.atMost(row.roundTrips(), row.title() + ": round trips",
                        Sample.of(List.of(roundTrips.get(row.port()))), true));
                section.reach(Reach.atLeast(row.ratio(), row.title() + " / " + peer, ratio, true));
            }
        }
        section.table(table);
    }
}
