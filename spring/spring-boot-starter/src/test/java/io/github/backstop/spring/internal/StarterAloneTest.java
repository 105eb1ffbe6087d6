// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.testing.Waits;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.connection.SingleConnectionFactory;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionalEventListener;

/** Without a setting, the starter changes no outcome, and its upgrade drops no message that a port has retried. */
@Tag("spring")
class StarterAloneTest {
    private static final String CONSERVATIVE = "backstop.conservative";

    private final Site site = Site.with("ORDERS");

    @EnableTransactionManagement
    static class WithEvents extends Simple {
        final List<Integer> committed = new CopyOnWriteArrayList<>();
        @Autowired
        private ConnectionFactory connections;

        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            JmsTransactionManager manager = new JmsTransactionManager(connections);
            manager.setTransactionSynchronization(JmsTransactionManager.SYNCHRONIZATION_ALWAYS);
            factory.setTransactionManager(manager);
        }

        @TransactionalEventListener
        public void afterCommit(Integer order) {
            committed.add(order);
        }
    }

    static class StartedLater extends FailuresTest.Untransacted {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            super.configure(factory);
            factory.setAutoStartup(false);
        }
    }

    static class CommitsApart extends ContainerCallsTest.Managed {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            super.configure(factory);
            factory.setCacheLevel(DefaultMessageListenerContainer.CACHE_CONSUMER);
        }
    }

    static class Subscriber extends Simple {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            factory.setPubSubDomain(true);
            factory.setReplyPubSubDomain(false);
        }
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void aMessageThatFailsKeepsItsPlace() throws JMSException {
        site.start(Map.of(), Simple.class);
        Simple application = site.application.getBean(Simple.class);
        application.work = text -> {
            if (application.seen.size() < 3 && text.equals("1")) {
                throw new IllegalStateException("locked");
            }
        };
        site.send("ORDERS", "1", "2", "3");

        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1", "2", "3");
        assertThat(Ports.port("orders").getSettings()).containsEntry("outageDetection", "false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "true"})
    void anEventListenerRunsAfterTheCommitOfAJmsTransactionManager(String conservative) {
        site.start(Map.of(CONSERVATIVE, conservative), WithEvents.class);
        WithEvents application = site.application.getBean(WithEvents.class);
        application.work = text -> site.application.publishEvent(Integer.valueOf(text));
        site.send("ORDERS", "1", "2", "3");
        await().until(() -> site.queue("ORDERS.OUT").isSettledAt(3));
        site.application.close();

        assertThat(application.committed).containsExactly(1, 2, 3);
        assertThat(site.logged("BSTP4310W")).singleElement().asString().contains("JmsTransactionManager");
    }

    @ParameterizedTest
    @ValueSource(classes = {FailuresTest.Untransacted.class, StartedLater.class, CommitsApart.class})
    void aListenerWhoseFailedMessagesSpringWouldDropFailsTheStart(Class<?> application) {
        site.send("ORDERS", "poison");

        assertThatThrownBy(() -> site.start(Map.of(), application)).hasStackTraceContaining("listener orders")
                .hasStackTraceContaining(CONSERVATIVE + "=true").hasStackTraceContaining(CONSERVATIVE + "=false");

        assertThat(site.queue("ORDERS").isSettledAt(1)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"conservative, true, 0", "conservative, false, 1", "ports.orders.enabled, true, 1",
        "ports.orders.enabled, false, 0"})
    void eachChoiceLetsItStart(String property, String value, int kept) throws JMSException {
        site.send("ORDERS", "poison", "1");
        site.start(Map.of("backstop." + property, value), FailuresTest.Untransacted.class);

        assertThat(site.onceEmpty("ORDERS", "ORDERS.BOQ")).hasSize(kept);
    }

    @Test
    void aListenerWhoseFailedMessagesSpringRetriesNeedsNoChoice() throws JMSException {
        site.send("ORDERS", "poison");
        site.start(Map.of(), ContainerCallsTest.Acknowledging.class);

        assertThat(site.onceEmpty("ORDERS", "ORDERS.BOQ")).containsExactly("poison");
        assertThat(site.container("orders").getSessionAcknowledgeMode()).isEqualTo(Session.CLIENT_ACKNOWLEDGE);
        assertThat(Ports.exists("orders")).isFalse();
    }

    /** With the profile's BOTHRESH(0), Spring's container would deliver a bad message for ever. */
    @Test
    void aListenerLosesTheProfileOnlyOnRequest() {
        assertThatThrownBy(() -> site.start(Map.of("backstop.profile", "production"), AdoptionTest.WithExecutor.class))
                .hasStackTraceContaining("backstop.profile").hasStackTraceContaining(CONSERVATIVE + "=false");

        site.start(Map.of("backstop.profile", "production", CONSERVATIVE, "true"), AdoptionTest.WithExecutor.class);
        assertThat(site.logged("BSTP4310W")).singleElement().asString().contains("task executor");
    }

    /** Spring's container would make the same connection, and take the port's retries and stops away. */
    @ParameterizedTest
    @ValueSource(strings = {"", "true", "false"})
    void tlsThatTrustsAnyPublicCertificateFailsTheStart(String conservative) {
        assertThatThrownBy(() -> site.start(withTls(), Map.of(CONSERVATIVE, conservative), Simple.class))
                .hasStackTraceContaining("any public certificate").hasStackTraceContaining("ibm.mq.ssl-peer-name");
    }

    @Test
    void withAPeerNameTheListenerGetsItsPort() throws JMSException {
        MQConnectionFactory factory = withTls();
        factory.setSSLPeerName("CN=QM1");
        site.start(factory, Map.of(), Simple.class);

        assertThat(Ports.exists("orders")).isTrue();
    }

    @Test
    void aListenerThatStaysOnSpringAnywayNeedsNoPeerName() {
        site.start(withTls(), Map.of(CONSERVATIVE, "true"), AdoptionTest.WithExecutor.class);

        assertThat(site.logged("BSTP4310W")).singleElement().asString().contains("task executor");
    }

    private MQConnectionFactory withTls() {
        MQConnectionFactory factory = Site.factory(site.queueManager.port());
        factory.setSSLCipherSuite("*TLS13ORHIGHER");
        return factory;
    }

    @ParameterizedTest
    @CsvSource({"caching, true", "single, false", "pool, false", "plain, false"})
    void aStoppedSubscriberKeepsThePublicationsThatSpringsContainerKeeps(String kind, boolean keeps) {
        List<String> expected = keeps ? List.of("1", "2") : List.of("2");
        assertThat(publishAroundAStop(kind, "false")).as("on Spring's container").isEqualTo(expected);
        assertThat(publishAroundAStop(kind, "true")).isEqualTo(expected);
        assertThat(site.logged("BSTP4310W")).hasSize(keeps ? 1 : 0);
    }

    private List<String> publishAroundAStop(String kind, String starter) {
        ConnectionFactory plain = Site.factory(site.queueManager.port());
        JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
        pool.setConnectionFactory(plain);
        site.start(Map.of("caching", new CachingConnectionFactory(plain), "single", new SingleConnectionFactory(plain),
                "pool", pool, "plain", plain).get(kind), Map.of("backstop.enabled", starter), Subscriber.class);
        List<String> seen = site.application.getBean(Simple.class).seen;
        DefaultMessageListenerContainer container = site.container("orders");
        await().until(container::isRegisteredWithDestination);
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        container.stop(() -> stopped.complete(null));
        Waits.join(stopped);
        try (JMSContext client = site.client()) {
            client.createProducer().send(client.createTopic("ORDERS"), "1");
            container.start();
            await().until(() -> {
                client.createProducer().send(client.createTopic("ORDERS"), "2"); // until it has subscribed again
                return seen.contains("2");
            });
        }
        site.application.close();
        pool.stop();
        return seen.stream().distinct().toList();
    }
}
