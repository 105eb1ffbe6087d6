// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.config.QueueWatchSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.ra.server.Wire;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts at a proxy what an open overview costs, in virtual time. */
@Tag("client")
@Tag("adapter")
class CallBudgetTest {
    private static final Duration REFRESH = Duration.ofSeconds(2);
    private static final int REFRESHES_PER_INTERVAL = 30;

    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1")
            .mqsc("DEFINE QLOCAL(DLQ)\nALTER QMGR DEADQ(DLQ)").start();
    private final Wire wire = new Wire(queueManager.port());
    private final List<PortWatch> ports = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private final QueueWatches watches = new QueueWatches(((InstantSource) () -> now).withZone(ZoneOffset.UTC),
            Runnable::run, (delay, task) -> {
                timers.add(task);
                return () -> timers.remove(task);
            });

    @AfterEach
    void close() {
        wire.close();
        queueManager.close();
    }

    private static MqConnections connectionsTo(int port) {
        BackstopResourceAdapter adapter = new BackstopResourceAdapter();
        adapter.setHostName("127.0.0.1");
        adapter.setPort(String.valueOf(port));
        return new MqConnections(ConnectionSettings.of(adapter, null));
    }

    private void watch(int count, int logins) {
        for (int i = 0; i < count; i++) {
            queueManager.mqsc("DEFINE QLOCAL(BOQ%d)\nDEFINE QLOCAL(Q%<d) BOQNAME(BOQ%<d)".formatted(i));
            PortWatch port = new PortWatch("port" + i,
                    new MqQueueProbe(connectionsTo(wire.port()), new SourceQueue("port" + i, "QM1", "Q" + i),
                            PortSettings::defaults));
            watches.start(port, i % logins, new QueueWatchSettings(Duration.ofMinutes(1), 0, Duration.ZERO));
            ports.add(port);
        }
    }

    /** Returns the round trips. */
    private long refresh(List<PortWatch> shown, int times) {
        long before = wire.roundTrips();
        for (int i = 0; i < times; i++) {
            now = now.plus(REFRESH);
            shown.forEach(port -> port.refresh(REFRESH, Duration.ZERO));
        }
        return wire.roundTrips() - before;
    }

    private void intervalPasses() {
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    private void put(String queue, int count) throws MQException {
        MQQueueManager sender = connectionsTo(queueManager.port()).baseConnection();
        for (int i = 0; i < count; i++) {
            sender.put(queue, new MQMessage());
        }
        sender.disconnect();
    }

    private static long depth(PortWatch port, MessagePlace place) {
        return port.samples().stream().filter(sample -> sample.depth().place() == place).findFirst().orElseThrow()
                .depth().depth();
    }

    @ParameterizedTest
    @CsvSource({"20, 1", "20, 2", "200, 1"})
    void anOpenOverviewKeepsToItsBudgetAndShowsEveryPort(int count, int logins) throws MQException {
        watch(count, logins);
        intervalPasses();
        refresh(ports, 10); // uses up the reserve
        for (int i = 0; i < count; i += 10) {
            put("BOQ" + i, 1);
        }

        long before = wire.roundTrips();
        refresh(ports, REFRESHES_PER_INTERVAL);
        for (int i = 0; i < count; i++) {
            assertThat(depth(ports.get(i), MessagePlace.BACKOUT)).as("port " + i).isEqualTo(i % 10 == 0 ? 1 : 0);
        }
        intervalPasses();

        double perRefresh = (double) (wire.roundTrips() - before) / REFRESHES_PER_INTERVAL;
        assertThat(perRefresh).as("leaves room for the index").isLessThan(1.7 * count)
                .isLessThan(90.0 * REFRESH.toSeconds());
    }

    @Test
    void thePortOfAnOpenPageIsReadFirstAndASharedQueueIsTheSameForAll() throws MQException {
        watch(40, 1);
        intervalPasses();
        refresh(List.of(ports.get(7)), 3);
        put("DLQ", 1);

        for (int depth = 1; depth <= 3; depth++) {
            put("Q7", 1);
            refresh(List.of(ports.get(7)), 1);
            assertThat(depth(ports.get(7), MessagePlace.INPUT)).isEqualTo(depth);
        }

        assertThat(ports).allMatch(port -> depth(port, MessagePlace.DEAD_LETTER) == 1);
    }

    @Test
    void aChangedDepthDoesNotMakeAPageBrowseTheQueueAgain() throws MQException {
        watch(1, 1);
        put("BOQ0", 100);
        refresh(ports, 1);
        put("BOQ0", 1);

        assertThat(refresh(ports, 1)).isLessThan(40);
        assertThat(depth(ports.get(0), MessagePlace.BACKOUT)).isEqualTo(101);
    }
}
