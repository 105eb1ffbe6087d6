// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Outages that meet a second fault, on a port with outageDetection, a threshold and IBM's client. */
@Tag("client")
@Tag("adapter")
class PauseGapsTest {

    private final Service service = new Service();
    private final TestBean bean = service.bean("shop/A");
    private Site site;

    private void queues(String attributes) {
        site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(OTHER)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ) " + attributes);
        service.outage = Service.REFUSED;
    }

    private static Consumer<BackstopActivationSpec> detecting() {
        return spec -> {
            spec.setMaximumRetries("5");
            spec.setOutageDetection("true");
            spec.setOutagePause("600");
            spec.setOutagePauseLimit("600");
        };
    }

    private String[] send(int count) throws JMSException {
        String[] bodies = Service.numbered("m", count);
        site.send(bodies);
        return bodies;
    }

    private void heal(ListenerPortMXBean port) {
        service.outage = null;
        port.tryNow("test");
        Ports.awaitState("port", "STARTED");
    }

    private void assertProcessedOnce(String... bodies) {
        await().untilAsserted(() -> assertThat(service.processed).containsExactlyInAnyOrder(bodies));
        site.awaitEmpty("Q1");
    }

    private MQQueueManager connect() throws MQException {
        return new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
    }

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @CsvSource({"BOTHRESH(3), -1", "BOTHRESH(0), 3"})
    void inhibitedPutsCostNoMessageAndBlockNone(String attributes, String threshold) throws Exception {
        queues(attributes);
        String[] good = send(6);
        site.queueManager().mqsc("ALTER QLOCAL(Q1) PUT(DISABLED)");
        ListenerPortMXBean port = site.activate("port", bean,
                detecting().andThen(spec -> spec.setBackoutThreshold(threshold)));
        Service.failAttempts(port, 5);
        assertThat(port.getProblem()).contains("cannot be put back", "MQRC_PUT_INHIBITED");

        heal(port);
        site.awaitEmpty("Q1");
        site.queueManager().mqsc("ALTER QLOCAL(Q1) PUT(ENABLED)");

        assertProcessedOnce(good);
        assertThat(site.depth("BOQ")).isZero();
        await().until(() -> port.getProblem().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"BOTHRESH(3), -1", "BOTHRESH(0), 3"})
    void aQueueThatASenderOverfillsCostsNoMessageAndBlocksNone(String attributes, String threshold) throws Exception {
        queues(attributes + " MAXDEPTH(6)");
        List<String> good = new ArrayList<>(List.of(send(6)));
        AtomicBoolean first = new AtomicBoolean(true);
        service.call = () -> {
            if (first.getAndSet(false)) { // takes the place that the delivery's get has freed
                assertThatCode(() -> site.send("late")).doesNotThrowAnyException();
            }
        };
        good.add("late");
        ListenerPortMXBean port = site.activate("port", bean,
                detecting().andThen(spec -> spec.setBackoutThreshold(threshold)));
        Service.failAttempts(port, 6);
        assertThat(port.getProblem()).contains("MQRC_Q_FULL");

        heal(port);

        assertProcessedOnce(good.toArray(String[]::new));
        assertThat(site.depth("BOQ")).isZero();
    }

    @Test
    void messagesThatAreReadThroughAGetOnlyAliasArePutBackOnItsTarget() throws Exception {
        queues("BOTHRESH(3)\nDEFINE QALIAS(Q1.GET) TARGET(Q1) PUT(DISABLED)");
        String[] good = send(3);
        ListenerPortMXBean port = site.activate("port", bean, detecting().andThen(spec -> spec.setQueueName("Q1.GET")));
        Service.failAttempts(port, 4);
        await().untilAsserted(() -> assertThat(site.backoutCounts("Q1")).containsExactly(0, 0, 0));

        heal(port);

        assertProcessedOnce(good);
    }

    @Test
    void thePortResumesAlthoughItWasSuspendedInAnAttempt() throws Exception {
        queues("BOTHRESH(3)");
        TestBean neighbour = service.bean("shop/B");
        AtomicReference<BackstopActivationSpec> its = new AtomicReference<>();
        site.start("neighbour", neighbour, spec -> {
            spec.setQueueName("OTHER");
            its.set(spec);
        });
        String[] good = send(10);
        ListenerPortMXBean port = site.activate("port", bean, detecting());
        Service.failAttempts(port, 0);
        Semaphore fail = new Semaphore(0);
        service.call = () -> Waits.holdUninterruptibly(fail::tryAcquire);
        port.tryNow("test");
        await().until(fail::hasQueuedThreads);

        // As WildFly's stop-delivery does. The adapter suspends the application's other beans, and resumes them.
        Thread server = new Thread(() -> site.adapter().endpointDeactivation(neighbour, its.get()));
        server.start();
        await().until(() -> server.getState() != Thread.State.RUNNABLE);
        fail.release(1000);
        server.join();

        await().until(() -> !port.getNextAttempt().isEmpty());
        service.outage = null;
        await().until(() -> {
            if (port.isPaused() && !port.getNextAttempt().isEmpty()) {
                port.tryNow("test");
            }
            return port.getState().equals("STARTED");
        });
        assertProcessedOnce(good);
    }

    @Test
    void anIdleMemberIsNoEvidenceOfPoison() throws Exception {
        queues("BOTHRESH(0)");
        service.outage = Service.UNKNOWN;
        try (EmbeddedQueueManager idle = EmbeddedQueueManager.named("QM2").mqsc("DEFINE QLOCAL(Q1)").start()) {
            send(20);
            ListenerPortMXBean port = site.activate("port", bean, detecting().andThen(spec -> {
                spec.setConnectionNameList("127.0.0.1(" + site.queueManager().port() + "),127.0.0.1(" + idle.port()
                        + ")");
                spec.setReadAllMembers("true");
            }));
            await().until(() -> port.isPaused() || port.getStoppedBy().equals("POISON"));
            String state = port.getState();
            site.deactivateAll();

            assertThat(state).isEqualTo("RECOVERING");
        }
    }

    @Test
    void aCopyOnTheBackoutQueueIsLeftAlone() throws Exception {
        queues("BOTHRESH(3)");
        service.outage = Service.UNKNOWN;
        String[] good = send(10);
        MQQueueManager manager = connect();
        MQQueue from = manager.accessQueue("Q1", CMQC.MQOO_BROWSE);
        MQQueue to = manager.accessQueue("BOQ", CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_ALL_CONTEXT);
        for (int i = 0; i < good.length; i++) {
            MQMessage message = new MQMessage();
            MQGetMessageOptions get = new MQGetMessageOptions();
            get.options = CMQC.MQGMO_BROWSE_NEXT | CMQC.MQGMO_PROPERTIES_FORCE_MQRFH2;
            from.get(message, get);
            MQPutMessageOptions put = new MQPutMessageOptions();
            put.options = CMQC.MQPMO_SET_ALL_CONTEXT;
            to.put(message, put);
        }
        manager.disconnect();
        ListenerPortMXBean port = site.activate("port", bean, detecting());
        Service.failAttempts(port, 2);

        heal(port);

        assertProcessedOnce(good);
        assertThat(site.bodies("BOQ")).containsExactly(good);
    }

    @Test
    void theStartWarnsOfTheOrderAndTheBeanIsToldOfARedelivery() throws Exception {
        queues("BOTHRESH(3)");
        send(1);
        try (AdapterLog log = new AdapterLog("io.github.backstop.port")) {
            Service.failAttempts(site.activate("port", bean, detecting()), 2);

            assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP1723W") && line.contains("retryFor"));
        }
        assertThat(bean.seen()).extracting(TestBean.Seen::redelivered).containsExactly(false, true, true);
    }

    @Test
    void aMaintenancePageIsAnOutage() throws Exception {
        queues("BOTHRESH(3)");
        service.outage = Service.MAINTENANCE_PAGE;
        String[] good = send(16);
        ListenerPortMXBean port = site.activate("port", bean, detecting());
        Service.failAttempts(port, 2);

        heal(port);

        assertProcessedOnce(good);
        assertThat(site.depth("BOQ")).isZero();
    }

    @Test
    void aPausedTopicPortResumesWhenAnotherServerHasTakenThePublications() throws Exception {
        queues("BOTHRESH(0)");
        Consumer<BackstopActivationSpec> shared = detecting().andThen(spec -> {
            spec.setSubscriptionDurability("Durable");
            spec.setSubscriptionName("prices");
        });
        ListenerPortMXBean port = site.subscribe("port", bean, "prices", shared);
        site.publish("prices", "one", "two");
        Service.failAttempts(port, 1);
        Service other = new Service();
        site.subscribe("elsewhere", other.bean("other/A"), "prices", shared);
        await().until(() -> other.processed.size() == 2);

        port.tryNow("test");

        await().until(() -> port.getState().equals("STARTED"));
        assertThat(port.isPaused()).isFalse();
    }
}
