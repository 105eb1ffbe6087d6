// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A subscriber with default settings, whose user has no grant on the subscription's queue. */
@Tag("client")
@Tag("adapter")
class UngrantedSubscriberTest {
    private static final String TOPIC = "news/sport";

    private final Site site = Site.secured("""
            DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
            DEFINE QLOCAL(BOQ)
            DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) BOTHRESH(2) BOQNAME(BOQ)
            DEFINE TOPIC(NEWS) TOPICSTR('news') MDURMDL(MODEL) MNDURMDL(MODEL)
            SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
            SET AUTHREC PROFILE(NEWS) OBJTYPE(TOPIC) PRINCIPAL('app') AUTHADD(PUB,SUB)
            SET AUTHREC PROFILE(BOQ) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(PUT,PASSALL)
            """, "app", "secret");
    private final Queue<String> processed = new ConcurrentLinkedQueue<>();
    private final TestBean.Handler failsAtBad = (message, transaction) -> {
        String body = message.getBody(String.class);
        if (body.startsWith("bad")) {
            throw new IllegalStateException("poison");
        }
        processed.add(body);
    };

    @AfterEach
    void close() {
        site.close();
    }

    private void publish(List<String> bodies) throws JMSException {
        try (Connection connection = new MqConnections(ConnectionSettings.of(site.adapter(), null)).connection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = session.createProducer(session.createTopic(TOPIC));
            for (String body : bodies) {
                producer.send(session.createTextMessage(body));
            }
        }
    }

    private static Consumer<BackstopActivationSpec> sessions(int count) {
        return spec -> {
            spec.setMaximumRetries("5");
            spec.setMaximumSessions(String.valueOf(count));
        };
    }

    private void assertEachArrivesOnceOrIsMoved(ListenerPortMXBean port, int seed) throws JMSException {
        Random random = new Random(seed);
        List<String> bodies = IntStream.range(0, 30)
                .mapToObj(number -> (number == 0 || random.nextInt(4) == 0 ? "bad" : "good") + number).toList();
        List<String> good = bodies.stream().filter(body -> body.startsWith("good")).toList();

        publish(bodies);

        await().until(() -> !port.getState().equals("STARTED")
                || (processed.size() >= good.size() && site.queue("BOQ").isSettledAt(bodies.size() - good.size())));
        assertThat(port.getState()).as(port.getReason()).isEqualTo("STARTED");
        assertThat(processed).containsExactlyInAnyOrderElementsOf(good);
        assertThat(site.subscriptions(TOPIC)).isOne();
    }

    @ParameterizedTest
    @CsvSource({"1, true, false", "4, true, false", "4, false, false", "4, true, true"})
    void aNonDurableOneMovesPoisonAndLosesNothing(int sessions, boolean transacted, boolean shared) throws Exception {
        TestBean bean = transacted ? TestBean.transacted("bean", failsAtBad)
                : TestBean.withoutTransaction("bean", failsAtBad);
        ListenerPortMXBean port = site.subscribe("topic", bean, TOPIC, sessions(sessions).andThen(spec -> {
            spec.setSharedSubscription(String.valueOf(shared));
            spec.setSubscriptionName(shared ? "sport" : "");
        }));

        assertEachArrivesOnceOrIsMoved(port, sessions);

        port.stop();
        await().until(() -> site.subscriptions(TOPIC) == 0);
    }

    @Test
    void itSubscribesOnceAgainAfterALostConnectionAndAfterAStop() throws Exception {
        try (Wire wire = new Wire(site.queueManager().port()); AdapterLog log = new AdapterLog("io.github.backstop")) {
            site.adapter().setPort(String.valueOf(wire.port()));
            ListenerPortMXBean port = site.subscribe("topic", TestBean.transacted("bean", failsAtBad), TOPIC,
                    sessions(4).andThen(spec -> spec.setRecoveryInterval("1")));

            wire.cut();
            await().until(() -> log.lines().stream().anyMatch(line -> line.startsWith("BSTP0002I")));
            await().untilAsserted(() -> assertThat(site.subscriptions(TOPIC)).isOne());
            publish(List.of("after the break"));
            await().until(() -> port.getCommitted() == 1);
            assertThat(processed.remove()).isEqualTo("after the break");

            port.stop();
            await().until(() -> port.getState().equals("STOPPED") && site.subscriptions(TOPIC) == 0);
            port.start();
            await().until(() -> !port.isStarting() && site.subscriptions(TOPIC) == 1);

            assertEachArrivesOnceOrIsMoved(port, 4);
            site.deactivateAll();
        }
    }

    @Test
    void itsSessionsWorkAtTheSameTimeAndShareNothingWithAnotherPort() throws Exception {
        CountDownLatch together = new CountDownLatch(6);
        for (String name : List.of("one", "two")) {
            site.subscribe(name, TestBean.transacted(name, (message, transaction) -> {
                together.countDown();
                await().until(() -> together.getCount() == 0);
                processed.add(name + message.getBody(String.class));
            }), TOPIC, sessions(3));
        }

        publish(List.of("A", "B", "C"));

        await().untilAsserted(() ->
                assertThat(processed).containsExactlyInAnyOrder("oneA", "oneB", "oneC", "twoA", "twoB", "twoC"));
    }

    @Test
    void noWarningAsksForAGrantThatCannotBeGiven() throws Exception {
        try (AdapterLog log = new AdapterLog()) {
            ListenerPortMXBean port = site.subscribe("topic", TestBean.transacted("bean", failsAtBad), TOPIC,
                    sessions(1));

            assertEachArrivesOnceOrIsMoved(port, 0);

            assertThat(log.lines()).isNotEmpty().noneMatch(line -> line.startsWith("BSTP1920W"));
        }
    }

    @Test
    void withAGrantItKeepsIbmsConsumer() throws Exception {
        site.queueManager().mqsc("SET AUTHREC PROFILE('SYSTEM.MANAGED.**') OBJTYPE(QUEUE) PRINCIPAL('app') "
                + "AUTHADD(GET,BROWSE,INQ)");
        ListenerPortMXBean port = site.subscribe("topic", TestBean.transacted("bean", failsAtBad), TOPIC, sessions(2));

        assertEachArrivesOnceOrIsMoved(port, 2);

        assertThat(port.getConsumer()).contains("IBM's connection consumer");
    }

    @Test
    void aDurableOneStopsAtItsFirstMoveKeepsEverythingAndSaysWhatToRun() throws Exception {
        ListenerPortMXBean port = site.subscribe("topic", TestBean.transacted("bean", failsAtBad), TOPIC,
                Site.durable("server1", "sport", sessions(1)));
        publish(List.of("bad", "before"));
        Ports.awaitState("topic", "STOPPED");
        publish(List.of("after"));

        site.queueManager().mqsc(commandIn(port.getReason()));
        port.start();

        await().until(() -> processed.size() >= 2 && site.queue("BOQ").isSettledAt(1));
        assertThat(processed).containsExactly("before", "after");
    }

    @Test
    void aDurableOneWithRetryForIsRefusedKeepsEverythingAndSaysWhatToRun() throws Exception {
        site.queueManager().mqsc("ALTER QMODEL(MODEL) BOTHRESH(0)");
        ListenerPortMXBean port = site.activate("topic", TestBean.transacted("bean", failsAtBad), Site.subscription(
                TOPIC, Site.durable("server1", "sport", spec -> spec.setRetryFor("900"))));
        await().until(() -> port.getStoppedBy().equals("CONFIGURATION"));
        publish(List.of("waiting"));

        site.queueManager().mqsc(commandIn(port.getReason()));
        port.start();

        await().untilAsserted(() -> assertThat(processed).containsExactly("waiting"));
    }

    private static String commandIn(String text) {
        Matcher command = Pattern.compile("SET AUTHREC PROFILE\\('[\\w.]+'\\).*?AUTHADD\\(.*?\\)").matcher(text);
        assertThat(command.find()).as(text).isTrue();
        return command.group();
    }
}
