// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

import io.github.backstop.bench.failures.BulkSite.Cost;
import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Benchmark;
import io.github.backstop.bench.suite.Setting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Benchmarks 17 to 21: what work on many messages costs, and what a kill does to it. */
public enum BulkCost implements Benchmark {
    ROUND_TRIPS {
        @Override
        Section measure(BulkSite site, Setting setting) throws IOException {
            Section section = new Section("17. Round trips of bulk work").say("For each of 1,000 messages of 2 KB.");
            site.fill("BOQ", COUNT, SMALL);
            for (BulkStep read : List.of(BulkStep.LIST, BulkStep.SEARCH, BulkStep.EXPORT, BulkStep.IMPORT)) {
                limit(section, read, site.run(read, COUNT).trips(), READ);
            }
            for (BulkStep move : List.of(BulkStep.DELETE, BulkStep.UNDO)) {
                limit(section, move, site.run(move, COUNT).trips(), MOVE);
            }
            limit(section, BulkStep.MOVE, onListed(site, BulkStep.MOVE, COUNT, SMALL).trips(), MOVE);
            onListed(site, BulkStep.DELETE, COUNT, SMALL);
            limit(section, BulkStep.PURGE, site.run(BulkStep.PURGE, COUNT).trips(), MOVE);
            site.fill("DLQ", COUNT, SMALL);
            limit(section, BulkStep.REDRIVE, site.run(BulkStep.REDRIVE, COUNT).trips(), MOVE);
            limit(section, BulkStep.RESEND, onListed(site, BulkStep.RESEND, COUNT, SMALL).trips(), RESEND);
            site.fill("IN", COUNT, SMALL);
            double delivery = site.run(BulkStep.CONSUME, COUNT).trips();
            limit(section, BulkStep.RESEND_TO_RUNNING_PORT,
                    onListed(site, BulkStep.RESEND_TO_RUNNING_PORT, COUNT, SMALL).trips() - delivery, RESEND);
            return section.say("The port's " + Sample.number(delivery) + " for a delivery are subtracted.");
        }
    },
    TIMES {
        @Override
        Section measure(BulkSite site, Setting setting) throws IOException {
            Section section = new Section("18. Bulk work beside plain loops").say("At 2 ms, the console's move job "
                    + "against a get, a put and a commit for every 200, and its export against a plain browse.");
            Table table = new Table("messages", "move, ms", "loop, ms", "export, ms", "dlq export, ms", "browse, ms");
            boolean smoke = setting.form().name().equals("smoke");
            // The loops are compiled at once, and the console's code only after some 20,000 messages.
            for (int warmUp = 0; warmUp < (smoke ? 1 : 4); warmUp++) {
                round(site, smoke ? 20 : 5000, SMALL);
            }
            round(site, smoke ? 5 : 100, LARGE);
            site.latency(2);
            List<Round> small = rounds(site, table, smoke ? 1 : 3, smoke ? 20 : COUNT, SMALL);
            section.reach(Reach.atLeast(1.5, "a move's speed against the loop's",
                    Sample.of(small.stream().map(round -> round.loop() / round.move()).toList()), true));
            section.reach(Reach.atLeast(5, "the console's export's speed against a browse's",
                    Sample.of(small.stream().map(round -> round.browse() / round.export()).toList()), true));
            section.reach(Reach.atLeast(5, "dlq export's speed against a browse's",
                    Sample.of(small.stream().map(round -> round.browse() / round.dlqExport()).toList()), true));
            rounds(site, table, 1, smoke ? 5 : 100, LARGE);
            if (setting.form().name().equals("full")) {
                rounds(site, table, 1, MANY, SMALL);
            }
            return section.table(table);
        }
    },
    HEAP {
        @Override
        Section measure(BulkSite site, Setting setting) throws IOException {
            Section section = new Section("19. The heap of bulk work").say("The largest live heap during an export "
                    + "and a move, with -Xmx" + BulkSite.HEAP + " and no added latency.");
            Table table = new Table("messages", "live heap, MB", "round trips for each", "seconds");
            int scale = setting.form().name().equals("smoke") ? 10 : 1;
            for (int bytes : List.of(LARGE, SMALL)) {
                int most = (bytes == LARGE ? 300 : MANY) / scale;
                List<Double> heaps = new ArrayList<>();
                for (int count : bytes == LARGE ? List.of(most / 10, most) : List.of(most / 100, most / 10, most)) {
                    Cost cost = onListed(site, BulkStep.HEAP, count, bytes);
                    table.row(label(count, bytes), Sample.number(cost.value()), Sample.number(cost.trips()),
                            Sample.number(cost.seconds()));
                    heaps.add(0, cost.value());
                }
                section.reach(Reach.atMost(1.5, "heap for " + label(most, bytes) + ", against a tenth as many",
                        Sample.of(List.of(heaps.get(0) / heaps.get(1))), true));
            }
            return section.table(table);
        }
    },
    KILLS {
        @Override
        Section measure(BulkSite site, Setting setting) throws IOException {
            new KilledMove(site).run(setting.form().name().equals("smoke") ? 1 : 10);
            return new Section("20. A move whose console is killed").say("Each kill came in the middle of a batch. "
                    + "No message was lost, doubled or reordered.");
        }
    },
    HEAP_OF_LISTS {
        @Override
        Section measure(BulkSite site, Setting setting) throws IOException {
            Section section = new Section("21. The heap of jobs that list a queue first").say("As 19, during a "
                    + "redrive, a delete by the queue's name, its undo, and the purge of another such delete.");
            Table table = new Table("messages", "live heap, MB", "round trips for each in a job", "seconds");
            int most = MANY / (setting.form().name().equals("smoke") ? 100 : 1);
            List<Double> heaps = new ArrayList<>();
            for (int count : List.of(most / 10, most)) {
                site.fill("DLQ", count, SMALL);
                Cost cost = site.run(BulkStep.HEAP_OF_LISTS, count);
                table.row(label(count, SMALL), Sample.number(cost.value()), Sample.number(cost.trips() / 5),
                        Sample.number(cost.seconds()));
                heaps.add(cost.value());
            }
            section.reach(Reach.atMost(1.5, "heap for " + label(most, SMALL) + ", against a tenth as many",
                    Sample.of(List.of(heaps.get(1) / heaps.get(0))), true));
            return section.table(table);
        }
    };

    private static final int COUNT = 1000;
    private static final int MANY = 100_000;
    private static final int SMALL = 2048;
    private static final int LARGE = 1 << 20;
    private static final double READ = 0.3;
    private static final double MOVE = 1.35;
    private static final double RESEND = 3;

    /** In milliseconds. */
    private record Round(double move, double loop, double export, double dlqExport, double browse) {
    }

    abstract Section measure(BulkSite site, Setting setting) throws IOException;

    @Override
    public Section run(Setting setting) throws IOException {
        try (BulkSite site = new BulkSite(setting.logs())) {
            return measure(site, setting);
        }
    }

    private static void limit(Section section, BulkStep step, double trips, double most) {
        section.reach(Reach.atMost(most, step + ": round trips", Sample.of(List.of(trips)), true));
    }

    private static Cost onListed(BulkSite site, BulkStep step, int count, int bytes) throws IOException {
        site.fill("BOQ", count, bytes);
        site.run(BulkStep.LIST, count);
        return site.run(step, count);
    }

    private static List<Round> rounds(BulkSite site, Table table, int times, int count, int bytes) throws IOException {
        List<Round> rounds = new ArrayList<>();
        for (int i = 0; i < times; i++) {
            Round round = round(site, count, bytes);
            table.row(label(count, bytes), Sample.number(round.move()), Sample.number(round.loop()),
                    Sample.number(round.export()), Sample.number(round.dlqExport()), Sample.number(round.browse()));
            rounds.add(round);
        }
        return rounds;
    }

    private static Round round(BulkSite site, int count, int bytes) throws IOException {
        site.fill("BOQ", count, bytes);
        double browse = site.run(BulkStep.PLAIN_BROWSE, count).value();
        double dlqExport = site.run(BulkStep.DLQ_EXPORT, count).value();
        double loop = site.run(BulkStep.PLAIN_MOVE, count).value();
        double export = onListed(site, BulkStep.EXPORT, count, bytes).value();
        return new Round(site.run(BulkStep.MOVE, count).value(), loop, export, dlqExport, browse);
    }

    private static String label(int count, int bytes) {
        return Sample.number(count).replaceFirst("\\.0+$", "") + " of " + (bytes == LARGE ? "1 MB" : "2 KB");
    }
}
