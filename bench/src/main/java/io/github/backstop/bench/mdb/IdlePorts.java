// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.report.Sample;
import io.github.backstop.bench.report.Section;
import io.github.backstop.bench.report.Table;
import io.github.backstop.bench.suite.Setting;
import io.github.backstop.qmgr.record.Recorder;
import io.github.backstop.qmgr.record.Verb;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** What started ports with one session and an empty queue add to a server in which they are deployed but stopped. */
final class IdlePorts {

    /** The port's own consumer renews its wait at this interval once it has been idle for as long. */
    private static final Duration WINDOW = Duration.ofSeconds(5);

    private record Usage(long threads, long sockets, long heap) {
        static Usage of(Testbed bed) throws IOException, InterruptedException {
            return new Usage(Long.parseLong(bed.server.ask("threads")), bed.mqProxy.connections(),
                    Long.parseLong(bed.server.ask("heap")));
        }
    }

    private IdlePorts() { }

    static void run(Setting setting, Section section) throws Exception {
        List<Integer> counts = Effort.of(setting.form()).idlePorts();
        Table table = new Table("idle", "ports", "threads", "MQ connections", "sockets", "heap, KB",
                "MQ calls per port and second");
        for (Receiver.Kind kind : List.of(Receiver.Kind.DEFAULT, Receiver.Kind.BACKSTOP)) {
            List<Receiver> ports = IntStream.rangeClosed(0, counts.get(counts.size() - 1))
                    .mapToObj(i -> kind.with(1).variant("IDLE" + i, Map.of("initialState", "STOPPED"))).toList();
            try (Testbed bed = new Testbed(setting.logs(), ports, false)) {
                bed.awaitStart();
                measure(bed, ports, counts, table);
            }
        }
        section.table(table);
    }

    private static void measure(Testbed bed, List<Receiver> ports, List<Integer> counts, Table table) throws Exception {
        start(bed, ports.get(0)); // loads IBM's client
        Thread.sleep(1_000);
        Usage before = Usage.of(bed);
        Recorder recorder = bed.queueManager.recorder().start();
        int started = 0;
        for (int count : counts) {
            while (started < count) {
                start(bed, ports.get(++started));
            }
            Thread.sleep(WINDOW.plusSeconds(1).toMillis());
            int calls = recorder.calls().size();
            Thread.sleep(WINDOW.toMillis());
            double rate = (recorder.calls().size() - calls) / (count + 1.0) / WINDOW.toSeconds();
            Usage after = Usage.of(bed);
            table.row(ports.get(0).kind().title, Integer.toString(count),
                    Long.toString(after.threads() - before.threads()),
                    Integer.toString(recorder.calls(Verb.MQCONN).size() - recorder.calls(Verb.MQDISC).size()),
                    Long.toString(after.sockets() - before.sockets()),
                    Long.toString((after.heap() - before.heap()) / 1024), Sample.number(rate));
        }
    }

    private static void start(Testbed bed, Receiver port) throws Exception {
        bed.server.ask("start", "port", port.queue());
        Testbed.await(port.queue(), () -> bed.server.ask("state", "port", port.queue()).equals("STARTED"));
    }
}
