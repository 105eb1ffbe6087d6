// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.connector.StandInFactory;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.call.GetOptions;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Recorder;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestNaming;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** While keepOrder is unset, messages pass a failing one rather than expire behind it. */
@Tag("client")
class ExpiringRequestsTest extends IbmSite {

    private static final String TEN_MINUTES = "?expiry=600000";

    ExpiringRequestsTest() {
        queues("");
    }

    /** The first retry is due long after the requests' expiry. */
    private static void waitsLong(BackstopActivationSpec spec) {
        spec.setRetryFor("86400");
        spec.setRedeliveryDelay("3600000");
    }

    /** Waits until the port has browsed to the end of the queue. */
    private void passHalfOfTheLifetime() {
        await().until(() -> site.calls(Verb.MQGET).stream().anyMatch(call -> call.failed() && isExpiryBrowse(call)));
        assertThat(service.processed).isEmpty();
        site.time().skip(Duration.ofMinutes(6));
    }

    private void awaitProcessed(String... bodies) {
        await().untilAsserted(() -> assertThat(service.processed).containsExactly(bodies));
    }

    private void passesOnlyRequests(Consumer<BackstopActivationSpec> route) throws Exception {
        site.send("bad", "lasting");
        site.sendTo("queue:///Q1" + TEN_MINUTES, "one", "two");
        ListenerPortMXBean port = site.activate(PORT, bean, route.andThen(ExpiringRequestsTest::waitsLong));

        passHalfOfTheLifetime();
        awaitProcessed("one", "two");
        site.sendTo("queue:///Q1" + TEN_MINUTES + "&priority=9", "urgent");
        site.time().skip(Duration.ofSeconds(1));
        awaitProcessed("one", "two", "urgent");

        await().untilAsserted(() -> assertThat(site.bodies("Q1")).containsExactly("bad", "lasting"));
        assertThat(port.getRolledBack()).isEqualTo(1);
    }

    @Test
    void requestsPassAndOtherMessagesWait() throws Exception {
        passesOnlyRequests(spec -> { });
    }

    @Tag("adapter")
    @ParameterizedTest
    @ValueSource(strings = {"IBM's adapter", "exclusive", "selector", "alias"})
    void withOtherConsumers(String kind) throws Exception {
        site.queueManager().mqsc(kind.equals("exclusive") ? "ALTER QLOCAL(Q1) NOSHARE" : "DEFINE QALIAS(A) TARGET(Q1)");
        passesOnlyRequests(switch (kind) {
            case "IBM's adapter" -> behind("habit=EAGER");
            case "selector" -> spec -> spec.setMessageSelector("JMSPriority > 0");
            case "alias" -> spec -> spec.setQueueName("A");
            default -> spec -> { };
        });
    }

    @Tag("adapter")
    @ParameterizedTest
    @ValueSource(strings = {"connectionFactoryLookup=jms/wmq", "messageRetention=false"})
    void behindIbmsAdapterWithoutAConnectionOfItsOwn(String property) throws Exception {
        try (TestNaming naming = withFactory("SYSTEM.DEF.SVRCONN")) {
            naming.bind("jms/wmq", new StandInFactory(site.queueManager().port(), null));
            site.send("bad", "lasting");
            site.sendTo("queue:///Q1" + TEN_MINUTES, "one", "two");
            site.activate(PORT, bean, behind("habit=PATIENT").andThen(spec -> {
                waitsLong(spec);
                spec.giveAll(Map.of("delegateActivationProperties", property, "requeueConnectionFactory", "jms/mq",
                        "backoutRequeueQueue", "BOQ"));
            }));
            await().until(() -> site.calls(Verb.MQGET).stream().filter(call -> call.failed()
                    && (call.options() & CMQC.MQGMO_BROWSE_NEXT) != 0 && (call.options() & CMQC.MQGMO_WAIT) == 0)
                    .count() > 2);
            assertThat(service.processed).isEmpty();

            site.time().skip(Duration.ofMinutes(6));

            awaitProcessed("one", "two");
            await().untilAsserted(() -> assertThat(site.bodies("Q1")).containsExactly("bad", "lasting"));
        }
    }

    /** A z/OS shared queue without INDXTYPE(MSGID) refuses each get by MsgId. */
    @Tag("adapter")
    @Test
    void onAQueueWithoutAnIndex() throws Exception {
        site.queueManager().faults().fail(Verb.MQGET, "Q1", CMQC.MQRC_MSG_ID_ERROR);

        passesOnlyRequests(spec -> { });

        assertThat(site.calls(Verb.MQGET)).anyMatch(call -> call.reason() == CMQC.MQRC_MSG_ID_ERROR);
    }

    @Tag("adapter")
    @Test
    void onADurableSubscription() throws Exception {
        site.queueManager().mqsc("ALTER QMODEL(SYSTEM.DURABLE.MODEL.QUEUE) BOTHRESH(0) BOQNAME(BOQ)");
        ListenerPortMXBean port = site.subscribe(PORT, bean, "news",
                Site.durable("shop", "news", ExpiringRequestsTest::waitsLong));
        port.stop();
        Ports.awaitState(PORT, "STOPPED");
        site.publish("news", "bad", "lasting");
        site.publish("topic://news" + TEN_MINUTES, "one", "two");
        port.start();

        passHalfOfTheLifetime();
        awaitProcessed("one", "two");
    }

    @Tag("adapter")
    @Test
    void afterTheBrowserHasLostItsConnection() throws Exception {
        site.send("bad");
        site.sendTo("queue:///Q1" + TEN_MINUTES, "one");
        site.activate(PORT, bean, ExpiringRequestsTest::waitsLong);
        passHalfOfTheLifetime();
        awaitProcessed("one");
        await().until(() -> site.queue("Q1").isSettledAt(1));

        site.queueManager().faults().fail(Verb.MQGET, "Q1", CMQC.MQRC_CONNECTION_BROKEN);
        await().until(() -> site.calls(Verb.MQGET).stream()
                .anyMatch(call -> call.reason() == CMQC.MQRC_CONNECTION_BROKEN && isExpiryBrowse(call)));
        site.queueManager().faults().healAll();
        site.sendTo("queue:///Q1" + TEN_MINUTES, "two");

        passTimeUntilProcessed("one", "two");
    }

    @Tag("adapter")
    @ParameterizedTest
    @ValueSource(strings = {"SHARE", "NOSHARE"})
    void onTwoServersEachPassesOnce(String sharing) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) " + sharing);
        site.send("bad", "lasting");
        for (String name : List.of("first", "second")) {
            ListenerPortMXBean port = site.activate(name, bean, ExpiringRequestsTest::waitsLong);
            await().until(() -> port.getRolledBack() == 1);
        }
        String[] requests = IntStream.range(0, 20).mapToObj(number -> "request " + number).toArray(String[]::new);
        site.sendTo("queue:///Q1" + TEN_MINUTES, requests);

        passTimeUntilProcessed(requests);

        await().untilAsserted(() -> assertThat(site.bodies("Q1")).containsExactly("bad", "lasting"));
    }

    /**
     * Skips time only while the ports do nothing but browse, or the requests would expire in the middle of an attempt.
     * A new wait reads the lifetimes anew, because the queue manager's own time does not skip.
     */
    private void passTimeUntilProcessed(String... bodies) {
        Recorder recorder = site.queueManager().recorder();
        for (int minutes = 0; minutes < 50 && service.processed.size() < bodies.length;) {
            int before = recorder.calls().size();
            await().until(() -> recorder.calls().size() > before + 4);
            if (recorder.calls().stream().skip(before).allMatch(call -> call.failed() && isExpiryBrowse(call))) {
                site.time().skip(Duration.ofMinutes(1));
                minutes++;
            }
        }
        assertProcessedOnce(bodies);
    }

    private static boolean isExpiryBrowse(RecordedCall call) {
        return call.verb() == Verb.MQGET && (call.options() & GetOptions.MARK_BROWSE_HANDLE) != 0;
    }

    @Tag("adapter")
    @Test
    void theBrowserEndsWithTheWait() throws Exception {
        site.send("bad");
        ListenerPortMXBean port = site.activate("ending", bean, ExpiringRequestsTest::waitsLong);
        await().until(ExpiringRequestsTest::isBrowsing);

        port.stop();

        Ports.awaitState("ending", "STOPPED");
        await().until(() -> !isBrowsing());
    }

    private static boolean isBrowsing() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("backstop-expiry-ending"));
    }
}
