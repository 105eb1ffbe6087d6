// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.resource.ResourceException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Running ports whose login is being refused, while another server takes a message to BOTHRESH. */
@Tag("client")
@Tag("adapter")
class RefusedLoginFilterTest extends RefusingSite {
    private final AdapterLog log = new AdapterLog();
    private Connection otherServer;
    private Session otherSession;

    @BeforeEach
    void holdAMessageElsewhere() throws JMSException {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(1) BOQNAME(BOQ)");
        site.send("bad");
        otherServer = connections().connection();
        otherServer.start();
        otherSession = otherServer.createSession(Session.SESSION_TRANSACTED);
        try (MessageConsumer consumer = otherSession.createConsumer(otherSession.createQueue("Q1"))) {
            assertThat(consumer.receive(60_000)).isNotNull();
        }
        site.adapter().setUserName("app");
        site.adapter().setQueueWatchInterval("0");
    }

    @AfterEach
    void disconnect() throws JMSException {
        otherServer.close();
        log.close();
    }

    private MqConnections connections() {
        return new MqConnections(ConnectionSettings.of(site.adapter(), null));
    }

    private ListenerPortMXBean start(String name, TestBean bean, String sessions) throws ResourceException {
        return site.start(name, bean, spec -> {
            spec.setMaximumSessions(sessions);
            spec.setEngine("IBM");
            spec.setMaximumRetries("5");
            spec.setRecoveryInterval("3600"); // a new secret must not wait for it
            spec.setDirectReceive("false"); // so that IBM's consumer finds every message
        });
    }

    private static TestBean failingAt(String body) {
        return TestBean.transacted("a", (message, transaction) -> {
            if (message.getBody(String.class).equals(body)) {
                throw new IllegalStateException("no such customer");
            }
        });
    }

    private void refuseOneLogin() throws Exception {
        changePassword("the new one");
        assertThatThrownBy(connections()::connection).isInstanceOf(JMSSecurityException.class);
    }

    private void awaitFilters(int ports) {
        await().until(() -> log.lines().stream().filter(line -> line.startsWith("BSTP2020W")).count() == ports);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "3, true", "3, false"})
    void noPortSendsTheLoginAndGoodMessagesAreDelivered(String sessions, boolean transacted) throws Exception {
        site.adapter().setPassword("secret");
        TestBean.Handler succeeds = (message, transaction) -> { };
        List<TestBean> beans = new ArrayList<>();
        List<ListenerPortMXBean> ports = new ArrayList<>();
        for (String name : List.of("a", "b", "c")) {
            beans.add(transacted ? TestBean.transacted(name, succeeds) : TestBean.withoutTransaction(name, succeeds));
            ports.add(start(name, beans.get(beans.size() - 1), sessions));
        }
        refuseOneLogin();
        awaitFilters(ports.size());

        otherSession.rollback();
        site.send("g1", "g2", "g3");

        await().untilAsserted(() -> assertThat(beans).flatMap(TestBean::bodies)
                .containsExactlyInAnyOrder("g1", "g2", "g3"));
        assertThat(refused()).isEqualTo(1);
        assertThat(site.depth("BOQ")).isZero();
        assertThat(ports).allMatch(port -> port.getProblem().contains("login was refused") && !port.isStalled());

        changePassword("secret");
        connections().connection().close();

        await().until(() -> site.queue("BOQ").isSettledAt(1) && site.depth("Q1") == 0);
        assertThat(ports).allMatch(port -> port.getState().equals("STARTED"));
        await().until(() -> ports.stream().allMatch(port -> port.getProblem().isEmpty())
                && log.lines().stream().filter(line -> line.startsWith("BSTP2021I")).count() == ports.size());
        assertThat(log.lines()).noneMatch(line -> line.contains("without reporting"));
    }

    @Test
    void thePortFindsOutByItselfThatItsLoginIsAcceptedAgain() throws Exception {
        site.adapter().setPassword("secret");
        start("a", failingAt("bad"), "1");
        refuseOneLogin();
        awaitFilters(1);
        otherSession.rollback();
        changePassword("secret");
        assertThat(site.depth("BOQ")).isZero();

        await().until(() -> { // again and again, as the port may not have begun to wait yet
            site.time().skip(Duration.ofMinutes(15));
            return site.queue("BOQ").isSettledAt(1);
        });
        assertThat(refused()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aSharedSubscriptionKeepsItsPublications(boolean durable) throws Exception {
        site.queueManager().mqsc("ALTER QMODEL(SYSTEM." + (durable ? "" : "N") + "DURABLE.MODEL.QUEUE) BOTHRESH(1) "
                + "BOQNAME(BOQ)");
        Topic topic = otherSession.createTopic("prices");
        MessageConsumer other = durable ? otherSession.createSharedDurableConsumer(topic, "both")
                : otherSession.createSharedConsumer(topic, "both");
        site.publish("prices", "bad");
        assertThat(other.receive(60_000)).isNotNull();
        site.adapter().setPassword("secret");
        TestBean bean = TestBean.transacted("a", (message, transaction) -> { });
        ListenerPortMXBean port = site.subscribe("a", bean, "prices", spec -> {
            spec.setSharedSubscription("true");
            spec.setSubscriptionName("both");
            spec.setSubscriptionDurability(durable ? "Durable" : "NonDurable");
        });
        refuseOneLogin();
        awaitFilters(1);

        otherSession.rollback();
        other.close();
        site.publish("prices", "g1", "g2");

        await().untilAsserted(() -> assertThat(bean.bodies()).containsExactly("g1", "g2"));
        assertThat(refused()).isEqualTo(1);

        changePassword("secret");
        connections().connection().close();
        await().until(() -> site.queue("BOQ").isSettledAt(1));
        site.publish("prices", "g3");

        await().untilAsserted(() -> assertThat(bean.bodies()).containsExactly("g1", "g2", "g3"));
        assertThat(port.getState()).isEqualTo("STARTED");
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void aBusyPortDeliversEachMessageOnce(String sessions) throws Exception {
        site.adapter().setPassword("secret");
        CompletableFuture<Void> refused = new CompletableFuture<>();
        TestBean bean = TestBean.transacted("a", (message, transaction) -> Waits.join(refused));
        start("a", bean, sessions);
        List<String> sent = new ArrayList<>();
        try {
            sendMore(sent);
            await().until(() -> !bean.bodies().isEmpty());
            refuseOneLogin();
        } finally {
            refused.complete(null);
        }
        await().until(() -> {
            sendMore(sent);
            return log.lines().stream().anyMatch(line -> line.startsWith("BSTP2020W"));
        });

        await().until(() -> bean.bodies().size() >= sent.size());
        assertThat(bean.bodies()).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(bean.seen()).noneMatch(TestBean.Seen::redelivered);
    }

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void aPortsOwnPoisonWaitsToo(String sessions) throws Exception {
        site.adapter().setPassword("secret");
        TestBean bean = failingAt("worse");
        ListenerPortMXBean port = start("a", bean, sessions);
        refuseOneLogin();
        awaitFilters(1);

        site.send("worse", "good");

        await().until(() -> port.getCommitted() == 1 && !port.getLastFailedMessageId().isEmpty());
        assertThat(bean.bodies()).containsExactlyInAnyOrder("worse", "good");
        assertRefused(1, 2); // with one session the port's own mover tries first
    }

    private void sendMore(List<String> sent) throws JMSException {
        List<String> more = IntStream.range(0, 20).mapToObj(i -> "g" + (sent.size() + i)).toList();
        site.send(more.toArray(String[]::new));
        sent.addAll(more);
    }

    @Test
    void theConsumersOwnRefusalsBeginThePause() throws Exception {
        site.adapter().setPassword("secret");
        ListenerPortMXBean port = start("a", TestBean.transacted("a", (message, transaction) -> { }), "1");
        changePassword("the new one");

        otherSession.rollback();

        await().until(() -> port.getState().equals("RECOVERING"));
        assertRefused(2, 2);
    }

    @Test
    void aDurableSubscriptionGoesOnPastItsOwnPoison() throws Exception {
        site.queueManager().mqsc("ALTER QMODEL(SYSTEM.DURABLE.MODEL.QUEUE) BOTHRESH(1) BOQNAME(BOQ)");
        site.adapter().setPassword("secret");
        ListenerPortMXBean port = site.subscribe("a", failingAt("worse"), "prices",
                Site.durable(channel, "mine", spec -> spec.setMaximumRetries("5")));
        refuseOneLogin();
        awaitFilters(1);

        site.publish("prices", "worse", "good");

        await().until(() -> port.getCommitted() == 1);
        assertThat(refused()).isEqualTo(1);

        changePassword("secret");
        connections().connection().close();
        site.publish("prices", "good");

        await().until(() -> site.queue("BOQ").isSettledAt(1) && port.getCommitted() == 2);
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF"})
    void anIdleSessionIsKeptIfItsReplacementWouldBeRefused(Consumers consumer) throws Exception {
        site.adapter().setPassword("secret");
        CompletableFuture<Void> changed = new CompletableFuture<>();
        ListenerPortMXBean port = site.start("a",
                TestBean.transacted("a", (message, transaction) -> Waits.join(changed)),
                consumer.with(spec -> spec.setPoolTimeout("100")));
        try {
            site.send("first");
            changePassword("the new one");
        } finally {
            changed.complete(null);
        }
        await().until(() -> refused() > 0);

        site.send("second");

        await().until(() -> port.getCommitted() == 2);
        assertThat(port.getState()).isEqualTo("STARTED");
        assertThat(log.lines()).noneMatch(line -> line.startsWith("BSTP0111W"));
    }

    @Test
    void aNewPasswordInTheFileEndsTheWait(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("password"), "secret");
        site.adapter().setPasswordFile(file.toString());
        start("a", TestBean.transacted("a", (message, transaction) -> { }), "1");
        refuseOneLogin();
        awaitFilters(1);
        otherSession.rollback();

        Files.writeString(file, "the new one");

        await().until(() -> site.queue("BOQ").isSettledAt(1));
        assertThat(refused()).isEqualTo(1);
    }
}
