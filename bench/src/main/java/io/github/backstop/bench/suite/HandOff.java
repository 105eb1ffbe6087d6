// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.suite;

import io.github.backstop.bench.Form;
import io.github.backstop.bench.broker.Manner;
import io.github.backstop.bench.broker.Provider;
import io.github.backstop.bench.load.Loads;
import io.github.backstop.bench.load.Measure;
import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Benchmark 2: whether the embedded queue manager is fast enough not to limit the other benchmarks. */
public final class HandOff implements Benchmark {
    private static final int SIZE = 1024;
    private static final String HEAP = "1g";
    private static final String US = "Backstop";
    private static final String AGAIN = "Backstop again";
    private static final String PEER = "ActiveMQ";

    @Override
    public Section run(Setting setting) throws IOException {
        Table table = new Table("pairs of clients", "Backstop /s", "A/A", "vs ActiveMQ", "CPU us, broker + clients");
        try (Contestant ours = new Contestant(US, Provider.BACKSTOP, HEAP, setting.logs());
                Contestant peer = new Contestant(PEER, Provider.ACTIVEMQ, HEAP, setting.logs());
                Contestant again = new Contestant(AGAIN, Provider.BACKSTOP, HEAP, setting.logs())) {
            for (int clients : setting.form().clients()) {
                Rounds rounds = measure(List.of(ours, peer, again), clients, setting);
                Sample control = against(AGAIN, rounds);
                table.row(String.valueOf(clients),
                        Sample.of(rounds.of(Loads.ONE_WAY, US).stream().map(Measure::rate).toList()).toString(),
                        control.toString(), Reach.shown(against(PEER, rounds), Setting.steady(control)),
                        ours.takeCpu().toString());
            }
        }
        return new Section("2. The embedded queue manager").say("One client of each pair puts non-persistent 1 KB "
                + "messages, and the other gets them. Each put is confirmed, and nothing is read ahead. Above 1 "
                + "Backstop is faster.").table(table);
    }

    private static Rounds measure(List<Contestant> contestants, int clients, Setting setting) throws IOException {
        List<Rounds.Turn> turns = new ArrayList<>();
        for (Contestant contestant : contestants) {
            turns.add(new Rounds.Turn(contestant.name(), contestant,
                    contestant.open(Loads.ONE_WAY, Manner.CONFIRMED, SIZE, clients, Provider.QUEUE_PREFIX)));
        }
        Form form = setting.form();
        Rounds rounds = setting.measure("2 pairs=" + clients, turns, form.rounds() * form.forks(), form.sliceMillis(),
                measured -> List.of(against(AGAIN, measured)));
        for (Rounds.Turn turn : turns) {
            turn.contestant().close(turn.id());
        }
        return rounds;
    }

    private static Sample against(String other, Rounds rounds) {
        return Sample.paired(rounds.of(Loads.ONE_WAY, US), rounds.of(Loads.ONE_WAY, other),
                (a, b) -> a.rate() / b.rate());
    }
}
