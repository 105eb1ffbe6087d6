// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.bench.mdb.LatencyProxy;
import io.github.backstop.formats.DeadLetterHeader;
import io.github.backstop.formats.StructureOutput;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.QueueView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** A queue manager in this JVM, and a {@link BulkProbe} behind a proxy that delays and counts. */
final class BulkSite implements AutoCloseable {
    static final String HEAP = "192m";

    /** @param trips round trips for each message */
    record Cost(double value, double trips, double seconds) {
    }

    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").mqsc("""
            DEFINE QLOCAL(IN) BOTHRESH(2) BOQNAME(BOQ) MAXDEPTH(100000)
            DEFINE QLOCAL(BOQ) MAXDEPTH(100000)
            DEFINE QLOCAL(IN.TRASH) MAXDEPTH(100000)
            DEFINE QLOCAL(OTHER) MAXDEPTH(100000)
            DEFINE QLOCAL(DLQ) MAXDEPTH(100000)
            ALTER QMGR DEADQ(DLQ)
            """).start();
    private final LatencyProxy proxy = new LatencyProxy(queueManager.port());
    private final ProbeProcess probe;

    BulkSite(Path logs) throws IOException {
        probe = new ProbeProcess("bulk", HEAP, logs, BulkProbe.class, List.of(String.valueOf(proxy.port())));
    }

    void latency(int millis) {
        proxy.roundTrip(millis);
    }

    Cost run(BulkStep step, int count) throws IOException {
        long before = proxy.roundTrips();
        long begin = System.nanoTime();
        double value = probe.ask(step + " " + count);
        return new Cost(value, (double) (proxy.roundTrips() - before) / count, (System.nanoTime() - begin) / 1e9);
    }

    QueueView queue(String name) {
        return queueManager.queue(name);
    }

    /** Kills the console's JVM, and starts another on its journal. */
    void killAndRestart() throws IOException {
        probe.kill();
        probe.start();
    }

    /** Empties all queues and the console's index, and then fills one queue. */
    void fill(String queue, int count, int bytes) throws IOException {
        queueManager.discardMessages();
        probe.ask(BulkStep.LIST + " 0");
        try (PlainLoops direct = new PlainLoops(queueManager.port())) {
            direct.fill(queue, count, bytes, queue.equals("DLQ") ? BulkSite::deadLetterHeader : message -> { });
        } catch (MQException e) {
            throw new IOException(e);
        }
    }

    private static void deadLetterHeader(MQMessage message) {
        StructureOutput out = StructureOutput.create(ByteOrder.BIG_ENDIAN, StandardCharsets.ISO_8859_1);
        new DeadLetterHeader(CMQC.MQRC_Q_FULL, "BOQ", "QM1", CMQC.MQENC_NATIVE, 819, "MQSTR", CMQC.MQAT_QMGR, "QM1",
                "20260101", "12000000").write(out);
        message.format = CMQC.MQFMT_DEAD_LETTER_HEADER;
        message.characterSet = 819;
        try {
            message.write(out.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        probe.close();
        proxy.close();
        queueManager.close();
    }
}
