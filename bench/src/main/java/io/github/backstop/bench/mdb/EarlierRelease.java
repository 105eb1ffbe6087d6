// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A healthy backlog on this adapter and on the one that {@code bench.earlier} names. Each has a server of its own, so
 * that neither changes how the JIT compiles the other's container, and they take turns.
 */
final class EarlierRelease {

    private static final Receiver PORT = Receiver.Kind.PRODUCTION.with(30);
    private static final Scenario BACKLOG = new Scenario(PORT, 2);
    private static final int MESSAGES_PER_SECOND = 3_000;
    /** The difference is expected to be small. */
    private static final int MORE_ROUNDS = 4;

    private EarlierRelease() { }

    static void run(Setting setting, Section section) throws Exception {
        Path given = Path.of(System.getProperty("bench.earlier", ""));
        if (!Files.isRegularFile(given)) {
            throw new IllegalArgumentException("bench.earlier must be the absolute path of an earlier release's RAR, "
                    + "but is '" + given + "'");
        }
        Path adapter = Files.copy(given, Files.createTempDirectory(Files.createDirectories(setting.logs()), "earlier")
                .resolve("backstop.rar").toAbsolutePath());
        try (Testbed current = new Testbed(setting.logs(), List.of(PORT), false);
                Testbed earlier = new Testbed(setting.logs(), List.of(PORT), false, adapter)) {
            current.awaitStart();
            earlier.awaitStart();
            compare(List.of(current, earlier), setting, section);
        }
    }

    private static void compare(List<Testbed> beds, Setting setting, Section section) throws Exception {
        Effort effort = Effort.of(setting.form());
        int messages = (int) (effort.sliceSeconds() * MESSAGES_PER_SECOND);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(effort.warmUpSeconds());
        do {
            for (Testbed bed : beds) {
                new Scenario(PORT, 0).drain(bed, messages);
            }
        } while (System.nanoTime() - end < 0);

        List<String> names = List.of("this version", "the earlier release");
        List<List<Double>> rates = List.of(new ArrayList<>(), new ArrayList<>());
        for (int round = 0; round < MORE_ROUNDS * effort.rounds(); round++) {
            for (int side : List.of(round % 2, 1 - round % 2)) {
                double rate = BACKLOG.drain(beds.get(side), messages);
                rates.get(side).add(rate);
                setting.report().raw(BACKLOG.toString(), names.get(side), round, "per second", rate);
            }
        }
        Table table = new Table("profile=production, 30 sessions, 2 ms", "per second", "round trips per message");
        for (int side = 0; side < beds.size(); side++) {
            table.row(names.get(side), Sample.of(rates.get(side)).toString(),
                    Sample.number(BACKLOG.countCalls(beds.get(side), messages)));
        }
        section.table(table);
        section.reach(Reach.atLeast(1, "this version / the earlier release, 30 sessions",
                Sample.paired(rates.get(0), rates.get(1), (now, before) -> now / before), true));
    }
}
