// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.call.GetOptions;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.Waits;
import java.nio.ByteBuffer;
import java.util.TreeMap;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What retries and a selector cost a port with the profile, in round trips counted at a proxy. */
@Tag("adapter")
class RetryCostTest {

    private static final int SESSIONS = 5;

    private final Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ)\n"
            + "DEFINE CHANNEL(SINGLE) CHLTYPE(SVRCONN) SHARECNV(1)");
    private final Wire wire = new Wire(site.queueManager().port());
    private final Service service = new Service();
    private long tripsBefore;
    private int callsBefore;

    @AfterEach
    void close() {
        site.close();
        wire.close();
    }

    private ListenerPortMXBean start(String selector, Consumer<BackstopActivationSpec> values) throws Exception {
        site.adapter().setQueueWatchInterval("0");
        ListenerPortMXBean port = site.start("port", service.bean("bean"), values.andThen(spec -> {
            spec.setPort(String.valueOf(wire.port()));
            spec.setChannel("SINGLE");
            spec.setMaximumSessions(String.valueOf(SESSIONS));
            spec.setMessageSelector(selector);
        }));
        await().until(() -> !port.isStarting());
        return port;
    }

    private static void profile(BackstopActivationSpec spec) {
        spec.setProfile("production");
        spec.setKeepOrder("false");
        spec.setRedeliveryDelay("600000");
        spec.setMaximumRedeliveryDelay("600000");
    }

    private ListenerPortMXBean withTwoHundredRetrying(String selector) throws Exception {
        ListenerPortMXBean port = start(selector, RetryCostTest::profile);
        service.outage = Service.UNKNOWN;
        site.send(IntStream.range(0, 200).boxed().flatMap(number -> Stream.of("m" + number, "free" + number))
                .toArray(String[]::new));
        await().until(() -> port.getCommitted() == 200 && port.getWaitingCount() == 200);
        service.outage = null;
        return port;
    }

    /** Four are the transaction, one is a browse, and IBM's client needs nine for a consumer of that id. */
    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "color IS NULL")
    void aRetryThatSucceeds(String selector) throws Exception {
        ListenerPortMXBean port = withTwoHundredRetrying(selector);

        countFromNow();
        port.endWaiting(IllegalStateException.class.getName(), Long.MAX_VALUE, false, "test");
        await().until(() -> port.getCommitted() == 400);

        assertCost(200, 14.9);
    }

    @Test
    void findingTheRetryingMessagesAgain() throws Exception {
        ListenerPortMXBean port = withTwoHundredRetrying(null);
        port.stop("test");
        Ports.awaitState("port", "STOPPED");

        countFromNow();
        port.start("test");
        await().until(() -> browsedBackedOut().map(call -> call.descriptor().messageId()).map(ByteBuffer::wrap)
                .distinct().count() == 200);

        assertThat(browsedBackedOut().count()).isLessThan(300);
    }

    private Stream<RecordedCall> browsedBackedOut() {
        return site.queueManager().recorder().calls().stream().skip(callsBefore).filter(call ->
                call.verb() == Verb.MQGET && !call.failed() && call.descriptor().backoutCount() > 0
                        && (call.options() & (GetOptions.MARK_BROWSE_CO_OP | GetOptions.MARK_BROWSE_HANDLE)) != 0);
    }

    @ParameterizedTest
    @CsvSource({"true, 900", "false, 150"})
    void twelveOwnMessagesAmongThreeHundredOthers(boolean profile, double limit) throws Exception {
        ListenerPortMXBean port = start("color IS NULL", profile ? RetryCostTest::profile : spec -> { });

        countFromNow();
        for (int own = 1; own <= 12; own++) {
            long expected = own;
            site.sendColored(Service.numbered("foreign", 25));
            site.send("own");
            await().until(() -> port.getCommitted() == expected);
        }

        assertCost(1, limit);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "color IS NULL")
    void aHealthyBacklog(String selector) throws Exception {
        ListenerPortMXBean port = start(selector, RetryCostTest::profile);
        site.time().stop(); // sessions return to the finder once a second, which a slow machine would show
        overlapTheFirstDeliveries();

        countFromNow();
        site.send(Service.numbered("m", 2000));
        await().until(() -> port.getCommitted() == 2000);

        assertCost(2000, 4.2);
    }

    /**
     * A port looks for a backlog after eight deliveries that overlap, and browses each message until then. With an
     * empty bean, the order of threads would decide how many messages that takes.
     */
    private void overlapTheFirstDeliveries() {
        Phaser allBusy = new Phaser(SESSIONS);
        service.call = () -> {
            if (allBusy.getPhase() < 2) {
                Waits.meet(allBusy);
            }
        };
    }

    private void countFromNow() {
        tripsBefore = wire.roundTrips();
        callsBefore = site.queueManager().recorder().calls().size();
    }

    /** A failure shows the calls of all clients, by verb and options. */
    private void assertCost(int messages, double limit) {
        assertThat((double) (wire.roundTrips() - tripsBefore) / messages)
                .as(() -> site.queueManager().recorder().calls().stream().skip(callsBefore)
                        .collect(Collectors.groupingBy(call -> call.verb() + " " + Integer.toHexString(call.options())
                                + (call.failed() ? " failed" : ""), TreeMap::new, Collectors.counting())).toString())
                .isLessThanOrEqualTo(limit);
    }
}
