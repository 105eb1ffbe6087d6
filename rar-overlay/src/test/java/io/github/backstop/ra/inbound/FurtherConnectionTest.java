// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import jakarta.resource.ResourceException;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A port's own connections work, but a further one is refused or gets no answer. Each connection is a socket. */
@Tag("adapter")
class FurtherConnectionTest {
    private final Site site = new Site("""
            DEFINE CHANNEL(APP) CHLTYPE(SVRCONN) SHARECNV(1)
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(Q1) BOQNAME(BOQ)""");
    private final Wire wire = new Wire(site.queueManager().port());
    private final AdapterLog log = new AdapterLog("io.github.backstop");

    @BeforeEach
    void connectThroughTheProxy() {
        site.adapter().setPort(String.valueOf(wire.port()));
        site.adapter().setChannel("APP");
        site.adapter().setQueueWatchInterval("0");
    }

    @AfterEach
    void close() {
        log.close();
        wire.cut(); // ends the calls that have no answer
        site.close();
        wire.close();
    }

    private ListenerPortMXBean start(String name, TestBean.Handler handler, Consumer<BackstopActivationSpec> values)
            throws ResourceException {
        ListenerPortMXBean port = site.start(name, TestBean.transacted(name, handler), values);
        await().until(() -> !port.isStarting());
        return port;
    }

    private ListenerPortMXBean start(String name, Consumer<BackstopActivationSpec> values) throws ResourceException {
        return start(name, (message, transaction) -> Integer.valueOf(message.getBody(String.class)), values);
    }

    private static void production(BackstopActivationSpec spec) {
        spec.setProfile("production");
        spec.setPoisonExceptions(NumberFormatException.class.getName());
    }

    private void limitChannel(int instances) {
        site.queueManager().mqsc("ALTER CHANNEL(APP) CHLTYPE(SVRCONN) MAXINST(" + instances + ")");
    }

    private boolean logged(String pattern) {
        return log.lines().stream().anyMatch(line -> line.matches("(?s)" + pattern + ".*"));
    }

    @Test
    void aPortThatWaitsWarnsIfItHasNoRoomToWatchForExpiry() throws Exception {
        start("port", (message, transaction) -> {
            limitChannel(0);
            transaction.setRollbackOnly();
        }, spec -> spec.giveAll(Map.of("retryFor", "86400", "redeliveryDelay", "3600000")));

        site.send("bad");

        await().until(() -> logged("BSTP1745W.*2537"));
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "MARKING"})
    void aSessionThatGetsNoAnswerDoesNotHoldUpTheOthers(Consumers consumer) throws Exception {
        ListenerPortMXBean port = start("port", (message, transaction) -> await().until(() -> wire.held() > 0),
                consumer.with(spec -> spec.setMaximumSessions("4")));
        wire.holdFrom(wire.accepted());

        site.send("1", "2", "3", "4");
        await().until(() -> port.getCommitted() == 4);
        site.send("5");

        await().until(() -> port.getCommitted() == 5);
        assertThat(logged("BSTP0013W")).as("reconnected").isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void anIdleSessionIsKeptIfAFullChannelRefusesItsReplacement(Consumers consumer) throws Exception {
        ListenerPortMXBean port = start("port", consumer.with(spec -> spec.setPoolTimeout("100")));
        limitChannel(1);
        long before = wire.accepted();

        site.send("1");
        await().until(() -> wire.accepted() >= before + 3);
        site.send("2");

        await().until(() -> port.getCommitted() == 2 || logged("BSTP0013W"));
        assertThat(log.lines()).noneMatch(line -> line.startsWith("BSTP0013W"));
        assertThat(consumer == Consumers.ASF && logged("BSTP0116I")).as("its connection is muted").isFalse();
    }

    @Test
    void aNonDurableSubscriptionNeedsNoFurtherSession() throws Exception {
        CountDownLatch together = new CountDownLatch(2);
        ListenerPortMXBean port = site.subscribe("port", TestBean.transacted("bean", (message, transaction) -> {
            together.countDown();
            await().until(() -> together.getCount() == 0);
        }), "prices", spec -> spec.setMaximumSessions("2"));
        await().until(() -> !port.isStarting());
        limitChannel(1);

        site.publish("prices", "1", "2");

        await().until(() -> port.getCommitted() == 2);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "4, true"})
    void aFullChannelDelaysAMoveOfIbmsClient(String sessions, String outageDetection) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(3)");
        ListenerPortMXBean port = start("port", spec -> {
            spec.setMaximumRetries("5");
            spec.setRecoveryRetries("1");
            spec.setMaximumSessions(sessions);
            spec.setEngine("IBM");
            spec.setOutageDetection(outageDetection);
        });
        limitChannel(2);
        await().until(wire::connections, open -> open == 2);

        site.send("poison", "1");
        await().until(() -> port.getRolledBack() == 3 && logged("BSTP0013W.*full channel"));
        long refused = wire.accepted();
        await().until(() -> wire.accepted() >= refused + 7); // three attempts, or two lives of the consumer
        limitChannel(100);

        await().until(() -> site.queue("BOQ").isSettledAt(1) && port.getCommitted() == 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "MARKING"})
    void aCutIsNoticedAfterASessionWasRefused(Consumers consumer) throws Exception {
        ListenerPortMXBean port = start("port", (message, transaction) -> await().until(() -> logged("BSTP0374W")),
                consumer.with(spec -> spec.setMaximumSessions("2")));
        limitChannel(1);
        site.send("1", "2");
        await().until(() -> port.getCommitted() == 2);
        limitChannel(100);

        wire.cut();
        site.send("3");

        await().until(() -> port.getCommitted() == 3);
    }

    @Test
    void aMoveThatCannotConnectDoesNotStopThePort() throws Exception {
        ListenerPortMXBean port = start("port", FurtherConnectionTest::production);
        await().until(wire::connections, open -> open == 2);
        wire.refuse(true);

        site.send("poison", "1");
        await().until(() -> logged("BSTP015[12]W") && !port.getState().equals("STARTED"));
        wire.refuse(false);

        await().failFast(() -> port.getState().equals("STOPPED"))
                .until(() -> site.queue("BOQ").isSettledAt(1) && port.getCommitted() == 1);
    }

    @Test
    void aMoveDoesNotWaitForASharedConnectionThatHasGoneSilent() throws Exception {
        site.queueManager().mqsc("DEFINE QLOCAL(Q2)\nDEFINE CHANNEL(ALONE) CHLTYPE(SVRCONN) SHARECNV(1)");
        ListenerPortMXBean port = start("port", FurtherConnectionTest::production);
        start("other", spec -> spec.setQueueName("Q2"));
        start("alone", spec -> { // its own further connection closes when the shared one has been idle for long
            spec.setQueueName("Q2");
            spec.setChannel("ALONE");
        });
        await().until(wire::connections, open -> open == 7);
        wire.silence(1); // the first port logged in, asked about its queue, and then opened its session

        site.send("poison", "1");

        await().until(() -> site.queue("BOQ").isSettledAt(1) && port.getCommitted() == 1);
    }
}
