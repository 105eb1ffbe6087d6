// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.mq.jakarta.jms.MQQueueConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.Undeclared;
import io.github.backstop.testing.Waits;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.ConnectionFactoryUtils;
import org.springframework.jms.connection.SessionProxy;
import org.springframework.jms.connection.UserCredentialsConnectionFactoryAdapter;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** What an application does with its container, session and connection factory, where Spring's container judges. */
@Tag("spring")
@ParameterizedClass(name = "ports={0}")
@ValueSource(booleans = {true, false})
class ContainerCallsTest {
    private final boolean ports;
    private final Map<String, String> properties = new HashMap<>(Map.of("backstop.recovery-interval", "1"));
    private final Site site = Site.with("ORDERS");
    private final Semaphore finish = new Semaphore(0);

    static class Reporting extends FailuresTest.Watching {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            super.configure(factory);
            factory.setRecoveryInterval(200L);
        }
    }

    static class Acknowledging extends FailuresTest.Untransacted {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            super.configure(factory);
            factory.setSessionAcknowledgeMode(Session.CLIENT_ACKNOWLEDGE);
        }
    }

    static class Managed extends Simple {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            factory.setTransactionManager(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));
        }
    }

    ContainerCallsTest(boolean ports) {
        this.ports = ports;
        properties.put("backstop.enabled", String.valueOf(ports));
        properties.put("backstop.ports.orders.enabled", "true"); // also where it is not transacted
    }

    @AfterEach
    void close() {
        finish.release(100);
        try (site) {
            assertThat(site.logged("BSTP4310W")).isEmpty();
        }
    }

    private Simple start() {
        site.start(properties, Reporting.class);
        return site.application.getBean(Simple.class);
    }

    @Test
    void theConcurrencyChangesWhileTheListenerRuns() throws JMSException {
        Simple application = start();
        application.work = text -> Waits.holdUninterruptibly(finish::tryAcquire);
        site.send("ORDERS", "1", "2", "3", "4", "5");
        await().until(finish::hasQueuedThreads);
        site.container("orders").setConcurrency("4-4");
        finish.release();
        await().until(() -> application.seen.size() == 5 && finish.getQueueLength() == 4);
        assertThat(site.container("orders").getActiveConsumerCount()).isEqualTo(4);

        site.container("orders").setConcurrency("1-1");
        site.send("ORDERS", "6");
        await().until(() -> !ports || Ports.port("orders").getActiveSessions() == 5);
        assertThat(application.seen).hasSize(5);
        finish.release(5);
        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).hasSize(6);
        assertThat(application.seen).doesNotHaveDuplicates();
        await().until(() -> site.container("orders").getActiveConsumerCount() == 1);
        await().until(() -> !ports || Ports.port("orders").getCommitted() == 6);
    }

    @ParameterizedTest
    @CsvSource({"none, 1", "production, 0"})
    void changesOfConcurrencyInABacklogRollNothingBack(String profile, int bothresh) {
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(" + bothresh + ")");
        properties.put("backstop.profile", profile);
        start();
        List<Integer> counts = new CopyOnWriteArrayList<>();
        site.container("orders").setMessageListener((SessionAwareMessageListener<TextMessage>) (message, session) -> {
            counts.add(message.getIntProperty("JMSXDeliveryCount"));
            site.container("orders").setConcurrency(message.getText());
        });
        site.send("ORDERS", IntStream.range(0, 120).mapToObj(n -> n / 20 % 2 == 0 ? "3" : "1").toArray(String[]::new));

        await().until(() -> site.queue("ORDERS").isSettledAt(0));
        assertThat(counts).hasSize(120).containsOnly(1);
    }

    @Test
    void eachKindOfMessageCanBeAcknowledgedAndSentOn() {
        site.start(properties, Acknowledging.class);
        site.container("orders").setMessageListener((SessionAwareMessageListener<Message>) (message, session) -> {
            session.createProducer(session.createQueue("ORDERS.OUT")).send(message);
            message.acknowledge();
            throw new IllegalStateException("malformed");
        });
        JmsTemplate template = new JmsTemplate(Site.factory(site.queueManager.port()));
        List<Object> bodies = List.of("text", new byte[] {1, 2}, Map.of("number", 3), 4L);
        bodies.forEach(body -> template.convertAndSend("ORDERS", body));
        template.send("ORDERS", Session::createStreamMessage);
        template.send("ORDERS", Session::createMessage);

        await().until(() -> site.queue("ORDERS").isSettledAt(0) && site.queue("ORDERS.OUT").isSettledAt(6));
        bodies.forEach(body -> assertThat(template.receiveAndConvert("ORDERS.OUT")).isEqualTo(body));
    }

    @Test
    void aFailureAfterTheAcknowledgementLosesNeitherWhatWasSentNorWhatWasReceived() {
        site.start(properties, Acknowledging.class);
        site.container("orders").setMessageListener((SessionAwareMessageListener<TextMessage>) (message, session) -> {
            message.acknowledge();
            if (message.getText().equals("send")) {
                session.createProducer(session.createQueue("ORDERS.OUT")).send(message);
            } else {
                session.createConsumer(session.createQueue("ORDERS.BOQ")).receive(60_000);
            }
            throw new IllegalStateException("malformed");
        });
        site.send("ORDERS.BOQ", "fetched");
        site.send("ORDERS", "receive", "send");
        await().until(() -> site.queue("ORDERS").isSettledAt(0) && site.queue("ORDERS.OUT").isSettledAt(1)
                && site.queue("ORDERS.BOQ").isSettledAt(1));
    }

    /** Spring's container leaves such a send uncommitted, so it shares the outcome of the next delivery. */
    @Test
    void whatAnErrorHandlerSendsLeavesAtOnceOnlyOnAPort() throws JMSException {
        site.start(properties, Simple.class);
        JmsTemplate template = new JmsTemplate(site.container("orders").getConnectionFactory());
        site.container("orders").setErrorHandler(failure -> template.convertAndSend("ORDERS.OUT", "failed"));

        site.send("ORDERS", "poison", "1");

        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).filteredOn("failed"::equals).hasSize(ports ? 3 : 1);
    }

    @Test
    void anUndeclaredCheckedExceptionEndsTheListenersTransactionAndReachesTheErrorHandler() throws JMSException {
        site.start(properties, Managed.class);
        CompletableFuture<Throwable> handled = new CompletableFuture<>();
        List<Integer> endings = new CopyOnWriteArrayList<>();
        AtomicInteger calls = new AtomicInteger();
        site.container("orders").setErrorHandler(handled::complete);
        site.container("orders").setMessageListener((SessionAwareMessageListener<Message>) (message, session) -> {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    endings.add(status);
                }
            });
            if (calls.incrementAndGet() == 1) {
                Undeclared.raise(new IOException("no file"));
            }
        });

        site.send("ORDERS", "1");

        await().untilAsserted(() -> assertThat(endings).containsExactly(TransactionSynchronization.STATUS_ROLLED_BACK,
                TransactionSynchronization.STATUS_COMMITTED));
        assertThat(handled).isCompletedWithValueMatching(IOException.class::isInstance);
    }

    @Test
    void aSenderMayPassOnWhatItsListenerHasReceivedAndNotAcknowledged() throws JMSException {
        MQConnectionFactory factory = new MQQueueConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList("127.0.0.1(" + site.queueManager.port() + ")");
        site.start(factory, properties, Acknowledging.class);
        site.container("orders").setMessageListener((SessionAwareMessageListener<Message>) (message, session) -> {
            message.acknowledge();
            QueueSession queues = (QueueSession) session;
            try (QueueReceiver receiver = queues.createReceiver(queues.createQueue("ORDERS.BOQ"))) {
                queues.createSender(null).send(queues.createQueue("ORDERS.OUT"), receiver.receiveNoWait());
            }
        });
        site.send("ORDERS.BOQ", "fetched");
        site.send("ORDERS", "1");

        assertThat(site.onceEmpty("ORDERS.BOQ", "ORDERS.OUT")).containsExactly("fetched");
    }

    @Test
    void theCallbackOfAStopComesAfterADeliveryThatOutlastsTheDrain() {
        properties.put("backstop.drain-timeout", "1");
        start().work = text -> Waits.holdUninterruptibly(finish::tryAcquire);
        site.send("ORDERS", "1");
        await().until(finish::hasQueuedThreads);
        CompletableFuture<Boolean> replied = new CompletableFuture<>();
        site.container("orders").stop(() -> replied.complete(site.queue("ORDERS.OUT").isSettledAt(1)));
        await().until(() -> !ports || Ports.port("orders").getState().equals("STOPPED"));
        finish.release();

        assertThat(replied.join()).isTrue();
    }

    @Test
    void afterARestartDuringADeliveryTheContainerIsRunningAndCanBeStopped() {
        properties.put("concurrency", "2-2");
        Simple application = start();
        application.work = text -> Waits.holdUninterruptibly(finish::tryAcquire);
        site.send("ORDERS", "1");
        await().until(finish::hasQueuedThreads);
        DefaultMessageListenerContainer container = site.container("orders");

        container.stop();
        container.start();
        assertThat(container.isRunning()).isTrue();
        CompletableFuture<Void> stopped = CompletableFuture.runAsync(site.application::stop);
        await().until(() -> !container.isRunning());
        finish.release(2);
        stopped.join();
        site.send("ORDERS", "2");

        assertThat(container.isRunning()).isFalse();
        assertThat(container.getActiveConsumerCount()).isZero();
        assertThat(application.seen).containsExactly("1");
        site.application.start();
        await().until(() -> site.queue("ORDERS.OUT").isSettledAt(2));
    }

    @Test
    void aStoppedContainerCountsAConsumerUntilItsListenerHasReturned() {
        start().work = text -> Waits.holdUninterruptibly(finish::tryAcquire);
        site.send("ORDERS", "1");
        DefaultMessageListenerContainer container = site.container("orders");
        await().until(() -> finish.hasQueuedThreads() && container.getActiveConsumerCount() == 1);

        container.stop();
        assertThat(container.getActiveConsumerCount()).isEqualTo(1);
        finish.release();

        await().until(() -> container.getActiveConsumerCount() == 0);
        assertThat(site.queue("ORDERS.OUT").isSettledAt(1)).isTrue();
    }

    @Test
    void theEndInterruptsAListenerThatBlocks() {
        AtomicBoolean interrupted = new AtomicBoolean();
        start().work = text -> {
            try {
                Waits.hold(finish::tryAcquire);
            } catch (InterruptedException e) {
                interrupted.set(true);
                throw new IllegalStateException("Secret");
            }
        };
        site.container("orders").setErrorHandler(failure -> { });
        site.send("ORDERS", "1");
        await().until(finish::hasQueuedThreads);
        site.application.getBean(DefaultLifecycleProcessor.class).setTimeoutPerShutdownPhase(100);
        site.application.close();

        await().until(() -> interrupted.get() && site.queue("ORDERS").isSettledAt(1));
        assertThat(site.log.lines().toString()).doesNotContain("Secret");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSessionHasItsInterfacesAndTheFactorysCharacterSet(boolean caching) throws JMSException {
        MQConnectionFactory factory = Site.factory(site.queueManager.port());
        factory.setIntProperty(WMQConstants.JMS_IBM_CHARACTER_SET, 500);
        factory.setIntProperty(WMQConstants.JMS_IBM_ENCODING, 546);
        site.start(caching ? new CachingConnectionFactory(factory) : factory, properties, Simple.class);
        CompletableFuture<Session> given = new CompletableFuture<>();
        site.container("orders").setMessageListener((SessionAwareMessageListener<TextMessage>) (message, session) -> {
            given.complete(session);
            session.createProducer(session.createQueue("ORDERS.OUT")).send(session.createTextMessage("reply"));
        });
        site.send("ORDERS", "1");

        assertThat(given.join() instanceof SessionProxy).isEqualTo(caching);
        try (Connection connection = factory.createConnection()) {
            assertThat(ClassUtils.getAllInterfaces(ConnectionFactoryUtils.getTargetSession(given.join())))
                    .contains(ClassUtils.getAllInterfaces(connection.createSession(true, Session.SESSION_TRANSACTED)));
        }
        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("reply");
        JmsTemplate template = new JmsTemplate(factory);
        template.convertAndSend("ORDERS.OUT", "direct");
        Message reply = template.receive("ORDERS.OUT");
        Message direct = template.receive("ORDERS.OUT");
        for (String name : List.of(WMQConstants.JMS_IBM_CHARACTER_SET, WMQConstants.JMS_IBM_ENCODING)) {
            assertThat(reply.getObjectProperty(name)).isEqualTo(direct.getObjectProperty(name));
        }
    }

    @Test
    void aRotatedPasswordIsUsedAfterTheQueueManagersRestart() throws JMSException {
        try (Site before = StaysOnSpringTest.secured("old"); Site after = StaysOnSpringTest.secured("new");
                Wire wire = new Wire(before.queueManager.port())) {
            MQConnectionFactory factory = Site.factory(wire.port());
            factory.setChannel("APP");
            UserCredentialsConnectionFactoryAdapter login = new UserCredentialsConnectionFactoryAdapter();
            login.setTargetConnectionFactory(factory);
            login.setUsername("app");
            login.setPassword("old");
            site.start(login, properties, Reporting.class);
            await().until(site.container("orders")::isRegisteredWithDestination);
            login.setPassword("new");
            wire.redirect(after.queueManager.port());
            wire.cut();
            List<JMSException> reported = site.application.getBean(Reporting.class).reported;
            await().until(() -> !reported.isEmpty());
            new JmsTemplate(login).convertAndSend("ORDERS", "1");

            await().until(() -> after.queue("ORDERS.OUT").isSettledAt(1));
            site.application.close();
        }
    }

    @Test
    void theExceptionListenerCanReadMqsReason() {
        site.queueManager.mqsc("DELETE QLOCAL(ORDERS)");
        List<JMSException> reported = ((Reporting) start()).reported;
        await().until(() -> !reported.isEmpty());

        assertThat(reported.get(0).getErrorCode()).isNotBlank();
        assertThat(((MQException) reported.get(0).getLinkedException()).getReason()).isEqualTo(2085);
    }

    @Test
    void theSessionOfAQueueConnectionFactoryIsAQueueSession() throws JMSException {
        MQConnectionFactory factory = new MQQueueConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList("127.0.0.1(" + site.queueManager.port() + ")");
        site.start(factory, properties, Simple.class);
        site.container("orders").setMessageListener((SessionAwareMessageListener<TextMessage>) (message, session) -> {
            QueueSession queues = (QueueSession) session;
            try (QueueReceiver receiver = queues.createReceiver(queues.createQueue("ORDERS.BOQ"))) {
                queues.createSender(null).send(queues.createQueue("ORDERS.OUT"), receiver.receiveNoWait());
            }
        });
        site.send("ORDERS.BOQ", "fetched");
        site.send("ORDERS", "1");

        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("fetched");
    }
}
