// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.scaling;

import io.github.backstop.bench.report.Reach;
import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Benchmark;
import io.github.backstop.bench.suite.Setting;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Benchmark 10: ten times the input may take at most fifteen times as long, and for render twelve. */
public final class InputScaling implements Benchmark {

    private static final int FACTOR = 10;
    private static final int ALLOWED_RATIO = 15;
    private static final int ALLOWED_FOR_RENDER = 12;
    private static final int WARM_UP_ROUNDS = 3;
    private static final String QUEUE = "DEFINE QLOCAL(Q#) BOTHRESH(3) BOQNAME(BACKOUT) DEFPSIST(YES) REPLACE";
    private static final String AUTHORITY = "SET AUTHREC PROFILE(Q#) GROUP('g') OBJTYPE(QUEUE) AUTHADD(GET,PUT,INQ)";
    private static final String RULE = "SET CHLAUTH(C#) TYPE(ADDRESSMAP) ADDRESS('192.0.2.1-9') USERSRC(NOACCESS)";

    private interface Task {
        /** Returns how long an input of this size took; {@code scratch} is an empty directory. */
        long nanos(int size, Path scratch) throws IOException;
    }

    private record Input(String name, int size, Task task, int allowedRatio) {
        Input(String name, int size, Task task) {
            this(name, size, task, ALLOWED_RATIO);
        }
    }

    private static final List<Input> INPUTS = List.of(
            new Input("queues", 1000, script(QUEUE, false)),
            new Input("queues, with a store", 500, script(QUEUE, true)),
            new Input("channels", 1000, script("DEFINE CHANNEL(C#) CHLTYPE(SVRCONN) MCAUSER('app')", false)),
            new Input("topics with a subscription", 1000, script(
                    "DEFINE TOPIC(T#) TOPICSTR('t/#')\nDEFINE SUB(S#) TOPICOBJ(T#) DESTCLAS(MANAGED)", false)),
            new Input("authority records", 1000, script(AUTHORITY, false)),
            new Input("authority records, with a store", 500, script(AUTHORITY, true)),
            new Input("channel rules", 1000, script(RULE, false)),
            new Input("channel rules, with a store", 500, script(RULE, true)),
            new Input("listener ports to migrate", 300, PortMigration::nanos),
            new Input("listener ports to render", 100, PortRendering::nanos, ALLOWED_FOR_RENDER));

    /** Times the script alone: the fixed cost of a start would flatter the ratio. */
    private static Task script(String template, boolean durable) {
        return (size, scratch) -> {
            String script = IntStream.range(0, size).mapToObj(i -> template.replace("#", Integer.toString(i)))
                    .collect(Collectors.joining("\n"));
            EmbeddedQueueManager.Builder builder = EmbeddedQueueManager.named("QM1");
            try (EmbeddedQueueManager queueManager = (durable ? builder.store(scratch) : builder).start()) {
                long start = System.nanoTime();
                queueManager.mqsc(script);
                return System.nanoTime() - start;
            }
        };
    }

    @Override
    public Section run(Setting setting) throws IOException {
        Section section = new Section("10. Size of the input");
        Table table = new Table("input", "n", "ms for n", "ms for 10 n", "ratio");
        for (Input input : INPUTS) {
            List<Double> small = new ArrayList<>();
            List<Double> large = new ArrayList<>();
            for (int round = -WARM_UP_ROUNDS; round < setting.form().rounds() * setting.form().forks(); round++) {
                // Both sides do the same total work, so both pay for their share of garbage collection.
                double one = 0;
                for (int i = 0; i < FACTOR; i++) {
                    one += millis(input, input.size()) / FACTOR;
                }
                double tenfold = millis(input, FACTOR * input.size());
                if (round >= 0) {
                    small.add(one);
                    large.add(tenfold);
                    setting.report().raw("10 " + input.name(), "n", round, "ms", one);
                    setting.report().raw("10 " + input.name(), "10 n", round, "ms", tenfold);
                }
            }
            Sample ratio = Sample.paired(large, small, (tenfold, one) -> tenfold / one);
            table.row(input.name(), Integer.toString(input.size()), Sample.of(small).toString(),
                    Sample.of(large).toString(), ratio.toString());
            section.reach(Reach.atMost(input.allowedRatio(), "time for ten times the " + input.name(), ratio, true));
        }
        return section.table(table);
    }

    private static double millis(Input input, int size) throws IOException {
        Path scratch = Files.createTempDirectory("backstop-scaling");
        try {
            return input.task().nanos(size, scratch) / 1e6;
        } finally {
            try (Stream<Path> files = Files.walk(scratch)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
