// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Benchmark;
import io.github.backstop.bench.suite.Setting;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Benchmark 11: the console's services at 1,000, 10,000 and 100,000 failed messages, each in the same small heap. */
public final class FailedMessageScaling implements Benchmark {
    private static final String HEAP = "128m";
    private static final int ALLOWED_RATIO = 2;
    private static final int ALLOWED_FOR_TENFOLD = 12;
    /** A page waits up to two seconds for the index, and then 300 ms for the search. */
    private static final int PAGE_WAIT_MILLIS = 2300;
    private static final double ALLOWED_TRIPS_RATIO = 1.05;
    private static final Set<Figure> SEARCHES = Set.of(Figure.SEARCH, Figure.SEARCH_ALL);

    private record Probe(int size, ProbeProcess process) {
        double measure(Figure figure) throws IOException {
            return process.ask(figure.toString());
        }

        double mean(Figure figure, int times) throws IOException {
            double sum = 0;
            for (int i = 0; i < times; i++) {
                sum += measure(figure);
            }
            return sum / times;
        }
    }

    @Override
    public Section run(Setting setting) throws IOException {
        List<Integer> sizes = isSmoke(setting) ? List.of(50, 60, 70) : List.of(1000, 10_000, 100_000);
        List<Probe> probes = new ArrayList<>();
        try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").start()) {
            for (int size : sizes) {
                queueManager.mqsc("""
                        DEFINE QLOCAL(IN#) BOTHRESH(2) BOQNAME(BOQ#)
                        DEFINE QLOCAL(BOQ#) MAXDEPTH(#)
                        DEFINE QLOCAL(DEEP#) MAXDEPTH(#)
                        DEFINE QLOCAL(BESIDE#)
                        """.replace("#", String.valueOf(size)));
                Probe probe = new Probe(size, new ProbeProcess("failures-" + size, HEAP, setting.logs(),
                        ConsoleProbe.class, List.of(String.valueOf(queueManager.port()), String.valueOf(size))));
                probes.add(probe);
                probe.measure(Figure.HEAP); // answered once its queue is full
            }
            return measure(probes, setting);
        } finally {
            for (Probe probe : probes) {
                probe.process().close();
            }
        }
    }

    private static boolean isSmoke(Setting setting) {
        return setting.form().name().equals("smoke");
    }

    private static Section measure(List<Probe> probes, Setting setting) throws IOException {
        Section section = new Section("11. Failed messages").say("The console's services without HTTP. Each size has "
                + "a JVM with -Xmx" + HEAP + ", three ports and an H2 journal. Failed messages have 6 KB and one of "
                + "three causes. As many messages of 1 KB wait on the input queue of a stopped port.");
        Table table = new Table(Stream.concat(Stream.of("messages"), probes.stream()
                .map(probe -> String.valueOf(probe.size()))).toArray(String[]::new));
        List<Double> tripsAlone = List.of();
        for (Figure figure : Figure.values()) {
            List<List<Double>> values = rounds(figure, probes, setting);
            table.row(Stream.concat(Stream.of(figure.title), values.stream().map(Sample::of).map(Sample::toString))
                    .toArray(String[]::new));
            String name = figure.title.substring(0, figure.title.lastIndexOf(','));
            if (Set.of(Figure.OVERVIEW, Figure.GROUPS, Figure.PAGE, Figure.CHECKED_PAGE).contains(figure)) {
                section.reach(Reach.atMost(ALLOWED_RATIO, name + ": time at 100 times the failed messages",
                        Sample.paired(values.get(2), values.get(0), (large, small) -> large / small), true));
            } else if (SEARCHES.contains(figure)) {
                section.reach(Reach.atMost(ALLOWED_FOR_TENFOLD, name + ": time at 10 times the failed messages",
                        Sample.paired(values.get(2), values.get(1), (large, small) -> large / small), true));
            } else if (figure == Figure.FIRST_ANSWER) {
                section.reach(Reach.atMost(PAGE_WAIT_MILLIS, figure.title, Sample.of(values.get(2)), true));
            } else if (figure == Figure.TRIPS_ALONE) {
                tripsAlone = values.get(2);
            } else if (figure == Figure.TRIPS_BESIDE_SEARCH) {
                section.reach(Reach.atMost(ALLOWED_TRIPS_RATIO, name + ": against those without it",
                        Sample.paired(values.get(2), tripsAlone, (beside, alone) -> beside / alone), true));
            }
        }
        return section.table(table);
    }

    private static List<List<Double>> rounds(Figure figure, List<Probe> probes, Setting setting) throws IOException {
        List<List<Double>> values = probes.stream().<List<Double>>map(probe -> new ArrayList<>()).toList();
        for (int round = isSmoke(setting) ? figure.rounds - 1 : -figure.warmUps; round < figure.rounds; round++) {
            for (int i = 0; i < probes.size(); i++) {
                double value = probes.get(i).mean(figure, repeats(figure, probes.get(i), probes));
                if (round >= 0) {
                    values.get(i).add(value);
                    setting.report().raw("11 " + figure, String.valueOf(probes.get(i).size()), round,
                            figure.title.substring(figure.title.lastIndexOf(' ') + 1), value);
                }
            }
        }
        return values;
    }

    /** The compared sizes search as many messages in a round, or the smaller would be timed while it still compiles. */
    private static int repeats(Figure figure, Probe probe, List<Probe> probes) {
        return SEARCHES.contains(figure) && probe.equals(probes.get(1)) ? probes.get(2).size() / probe.size() : 1;
    }
}
