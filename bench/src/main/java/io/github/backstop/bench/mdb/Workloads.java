// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.mdb.app.MeteredBean;
import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Setting;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What replies, selectors, poison, delayed messages and the journal cost, with 10 sessions and 2 ms. */
final class Workloads implements Experiment {

    /** The target is the least ratio that is wanted, or 0. */
    private record Comparison(String title, Scenario with, Scenario without, double target) { }

    private static final Scenario DEFAULT = new Scenario(Receiver.Kind.DEFAULT.with(10), 2);
    private static final Scenario OWN = new Scenario(Receiver.Kind.BACKSTOP.with(10), 2);
    private static final Scenario POISON = DEFAULT.with(MeteredBean.Action.THROW);
    private static final Map<String, String> SELECTOR = Map.of("messageSelector", "action = 'NOTHING'");
    private static final Scenario DELAYING = variant(OWN, "DELAY", Map.of("redeliveryDelay", "36000000"));
    private static final List<Comparison> COMPARISONS = List.of(
            new Comparison("1 % poison", POISON, DEFAULT, 0.85),
            new Comparison("journal, at 1 % poison", POISON, POISON.withoutJournal(), 0.95),
            new Comparison("reply by JMSContext", DEFAULT.with(MeteredBean.Action.REPLY), DEFAULT, 0),
            new Comparison("reply by createProducer(queue)", DEFAULT.with(MeteredBean.Action.REPLY_WITH_PRODUCER),
                    DEFAULT, 0),
            new Comparison("reply by a cached producer", DEFAULT.with(MeteredBean.Action.REPLY_WITH_CACHE), DEFAULT, 0),
            new Comparison("selector", variant(DEFAULT, "SELECTOR", SELECTOR), DEFAULT, 0),
            new Comparison("directReceive=false", variant(DEFAULT, "MARKS", Map.of("directReceive", "false")),
                    DEFAULT, 0),
            new Comparison("1 % poison", OWN.with(MeteredBean.Action.THROW), OWN, 0.85),
            new Comparison("selector", variant(OWN, "SELECTOR", SELECTOR), OWN, 0),
            new Comparison("other messages in redelivery delay", DELAYING, OWN, 0.8));

    private static Scenario variant(Scenario base, String name, Map<String, String> properties) {
        return new Scenario(base.receiver().variant(name, properties), base.roundTripMillis());
    }

    @Override
    public List<Scenario> scenarios() {
        return COMPARISONS.stream().flatMap(one -> Stream.of(one.without(), one.with())).distinct().toList();
    }

    @Override
    public void prepare(Testbed bed, Effort effort) throws Exception {
        new Scenario(DELAYING.receiver(), 0).with(MeteredBean.Action.ROLL_BACK).drain(bed, effort.delayed());
    }

    @Override
    public void run(Testbed bed, Setting setting, Section section) throws Exception {
        Rates rates = new Rates(bed, scenarios(), setting);
        Table table = new Table("2 ms, 10 sessions", "per second", "with / without", "round trips per message");
        for (Comparison comparison : COMPARISONS) {
            String title = comparison.with().receiver().kind().title + ", " + comparison.title();
            Sample ratio = rates.ratio(comparison.with(), comparison.without());
            table.row(title, rates.of(comparison.with()).toString(), ratio.toString(),
                    rates.roundTrips(comparison.with()));
            if (comparison.target() > 0) {
                section.reach(Reach.atLeast(comparison.target(), title + ": with / without", ratio, true));
            }
        }
        section.table(table).say(bed.depth(DELAYING.receiver().queue()) + " messages were in redelivery delay.");
    }
}
