// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** While one port drains a slow delivery, the others must not go on with a backlog that can only fail. */
@Tag("client")
@Tag("adapter")
class CoordinatedStopTest {
    private static final int BACKLOG = 20;

    private final AdapterLog log = new AdapterLog();
    private final AdapterLog portLog = new AdapterLog("io.github.backstop.port");
    private final Site site = new Site("""
            DEFINE QLOCAL(Q1) BOTHRESH(3) BOQNAME(BACKOUT)
            DEFINE QLOCAL(BACKOUT)
            DEFINE QLOCAL(SLOW)
            DEFINE QLOCAL(IDLE)
            """);
    private final Map<TestBean, BackstopActivationSpec> specs = new HashMap<>();
    private final CompletableFuture<Void> slowEnds = new CompletableFuture<>();
    private final CompletableFuture<Void> factoryGone = new CompletableFuture<>();
    private final TestBean slow = TestBean.transacted("shop/Slow", (message, transaction) -> Waits.join(slowEnds));
    private final TestBean fast = TestBean.transacted("shop/Fast", (message, transaction) -> {
        Waits.join(factoryGone);
        throw new IllegalStateException("jms/backstop is not bound");
    });

    @AfterEach
    void close() {
        slowEnds.complete(null);
        factoryGone.complete(null);
        site.close();
        log.close();
        portLog.close();
    }

    private ListenerPortMXBean start(String port, TestBean bean, String queue, Consumers consumer, int drainTimeout)
            throws Exception {
        return site.start(port, bean, consumer.with(spec -> {
            spec.setQueueName(queue);
            spec.setMaximumRetries("5");
            spec.setMaximumSessions("2");
            spec.setDrainTimeout(String.valueOf(drainTimeout));
            specs.put(bean, spec);
        }));
    }

    private ListenerPortMXBean startBusy(Consumers consumer, int drainTimeout) throws Exception {
        Consumers.put(site, "SLOW", Original.text("slow"));
        site.send(IntStream.range(0, BACKLOG).mapToObj(String::valueOf).toArray(String[]::new));
        start("slow", slow, "SLOW", Consumers.ASF, drainTimeout);
        ListenerPortMXBean port = start("fast", fast, "Q1", consumer, drainTimeout);
        await().until(() -> slow.seen().size() == 1 && fast.seen().size() == 2);
        return port;
    }

    private void deactivate(TestBean bean) {
        site.adapter().endpointDeactivation(bean, specs.get(bean));
    }

    private long logged(AdapterLog where, String id) {
        return where.lines().stream().filter(line -> line.startsWith(id)).count();
    }

    private void failAndDrain(Runnable stop) {
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(stop, task -> new Thread(task).start());
        await().until(() -> logged(log, "BSTP1801I") == 1);
        factoryGone.complete(null);
        await().until(() -> logged(portLog, "BSTP0365W port fast") == 2);
        assertThat(stopped).as("it waits for the slow delivery").isNotDone();
        slowEnds.complete(null);
        stopped.join();

        assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP1801I") && line.contains("ports fast, slow;"));
        assertThat(fast.seen()).as("no delivery began after the gates had closed").hasSize(2);
        assertThat(site.backoutCounts("Q1")).hasSize(BACKLOG).filteredOn(count -> count > 0).containsExactly(1, 1);
        assertThat(site.depth("BACKOUT")).isZero();
        assertThat(site.depth("SLOW")).as("the slow delivery has committed").isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void anAdapterThatStopsClosesAllGatesBeforeItWaits(Consumers consumer) throws Exception {
        startBusy(consumer, 60);

        failAndDrain(site.adapter()::stop);

        assertThat(Ports.all()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void aMessageThatTheStopTakesToItsThresholdIsDeliveredAfterTheNextStart(Consumers consumer) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(1)");
        failWhileStopping(consumer, () -> { });
        assertThat(site.backoutCounts("Q1")).hasSize(BACKLOG).containsOnly(0);

        TestBean next = TestBean.transacted("shop/Next", (message, transaction) -> { });
        ListenerPortMXBean port = start("next", next, "Q1", consumer, 60);
        await().until(() -> port.getCommitted() == BACKLOG);
        assertThat(next.bodies()).doesNotHaveDuplicates();
        assertThat(site.depth("BACKOUT")).isZero();
    }

    @Test
    void aMessageThatCannotBePutBackIsReportedAndKept() throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(1)");
        failWhileStopping(Consumers.MARKING, () -> site.queueManager().mqsc("ALTER QLOCAL(Q1) PUT(DISABLED)"));

        assertThat(logged(log, "BSTP1712W")).isEqualTo(2);
        assertThat(site.depth("Q1") + site.depth("BACKOUT")).isEqualTo(BACKLOG);
    }

    private void failWhileStopping(Consumers consumer, Runnable beforeFailures) throws Exception {
        site.send(IntStream.range(0, BACKLOG).mapToObj(String::valueOf).toArray(String[]::new));
        start("fast", fast, "Q1", consumer, 60);
        await().until(() -> fast.seen().size() == 2 && logged(portLog, "BSTP0019I") == 1); // its start is complete
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> deactivate(fast),
                task -> new Thread(task).start());
        await().until(() -> logged(log, "BSTP1801I") == 1);
        beforeFailures.run();
        factoryGone.complete(null);
        stopped.join();
    }

    @Test
    void theEndOfOneBeanCostsANonDurableSubscriberOfItsApplicationNoPublication() throws Exception {
        start("slow", slow, "SLOW", Consumers.ASF, 60);
        TestBean news = TestBean.transacted("shop/News", (message, transaction) -> { });
        site.subscribe("news", news, "news", spec -> { });

        deactivate(slow);
        assertThat(site.subscriptions("news")).isOne();
        site.publish("news", "meanwhile");

        await().until(() -> news.bodies().equals(List.of("meanwhile")));
    }

    @Test
    void aStopThatAnotherArchiveAnnouncesClosesAllGates() throws Exception {
        startBusy(Consumers.ASF, 60);
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        ObjectName listeners = new ObjectName("io.github.backstop.internal:type=ServerStop,*");

        for (ObjectName listener : server.queryNames(listeners, null)) {
            server.invoke(listener, "run", null, null);
        }

        failAndDrain(site.adapter()::stop);
        assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP1801I") && line.contains("server is stopping"));
    }

    @Test
    void theFirstDeactivationOfAnApplicationClosesAllItsGatesAndNoOthers() throws Exception {
        ListenerPortMXBean port = startBusy(Consumers.ASF, 60);
        TestBean other = TestBean.transacted("billing/Other", (message, transaction) -> { });
        start("other", other, "IDLE", Consumers.ASF, 60);

        failAndDrain(() -> deactivate(slow));

        assertThat(port.getRolledBack()).isZero();
        deactivate(fast);
        Consumers.put(site, "IDLE", Original.text("goes on"));
        await().until(() -> other.bodies().contains("goes on"));
        assertThat(Ports.all()).hasSize(1);
    }

    @Test
    void aBeanThatTheServerDoesNotEndAfterAllDeliversAgain() throws Exception {
        TestBean stays = TestBean.transacted("shop/Stays", (message, transaction) -> { });
        start("slow", slow, "SLOW", Consumers.ASF, 60);
        ListenerPortMXBean port = start("stays", stays, "Q1", Consumers.MARKING, 60);

        deactivate(slow);
        site.send("later");
        site.time().skip(Duration.ofSeconds(5));

        await().until(() -> port.getCommitted() == 1);
        await().untilAsserted(() -> assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP1803I ports stays")));
    }

    @Test
    void deliveriesThatHangAreWaitedForTogether() throws Exception {
        startBusy(Consumers.ASF, 2);
        // Otherwise one thread could be late by drainTimeout. Ports that stop in turn would still log in turn.
        Consumer<Map<?, ?>> awaitBoth = transition -> await().until(() -> logged(portLog, "BSTP0010I") == 2);
        Ports.listen("slow", awaitBoth);
        Ports.listen("fast", awaitBoth);

        site.adapter().stop();

        assertThat(portLog.lines()).map(line -> line.substring(0, 9)).filteredOn(id -> id.matches("BSTP00(10I|21W)"))
                .as("both ports are stopping before the first gives up")
                .containsExactly("BSTP0010I", "BSTP0010I", "BSTP0021W", "BSTP0021W");
        assertThat(Ports.all()).isEmpty();
    }
}
