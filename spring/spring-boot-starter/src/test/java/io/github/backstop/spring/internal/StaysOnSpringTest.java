// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.testing.QuickUsers;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.SimpleJmsListenerContainerFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.DelegatingConnectionFactory;
import org.springframework.jms.connection.UserCredentialsConnectionFactoryAdapter;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.transaction.jta.JtaTransactionManager;

@Tag("slow")
class StaysOnSpringTest {
    static final String SECURED = Site.queues("ORDERS") + """
            DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
            SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
            SET AUTHREC PROFILE('**') OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,PUT,INQ,BROWSE)
            """;

    static class Unusual {
        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory(ConnectionFactory connections) {
            return Site.containers(connections, factory -> { });
        }

        @Bean
        DefaultJmsListenerContainerFactory jta(ConnectionFactory connections) {
            UserTransaction idle = (UserTransaction) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {UserTransaction.class}, (proxy, method, arguments) -> Status.STATUS_NO_TRANSACTION);
            return Site.containers(connections, all -> all.setTransactionManager(new JtaTransactionManager(idle)));
        }

        @Bean
        DefaultJmsListenerContainerFactory wrapped(ConnectionFactory connections) {
            DelegatingConnectionFactory own = new DelegatingConnectionFactory() { };
            own.setTargetConnectionFactory(connections);
            return Site.containers(own, factory -> { });
        }

        @Bean
        SimpleJmsListenerContainerFactory simple(ConnectionFactory connections) {
            SimpleJmsListenerContainerFactory factory = new SimpleJmsListenerContainerFactory();
            factory.setConnectionFactory(connections);
            return factory;
        }

        @Bean
        DefaultMessageListenerContainer ownContainer(ConnectionFactory connections) {
            DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
            container.setConnectionFactory(connections);
            container.setDestinationName("JTA.OUT");
            container.setReceiveTimeout(200);
            container.setMessageListener((MessageListener) message -> { });
            return container;
        }

        @JmsListener(destination = "JTA", containerFactory = "jta")
        @JmsListener(destination = "WRAPPED", containerFactory = "wrapped")
        @JmsListener(destination = "SIMPLE", containerFactory = "simple")
        @JmsListener(destination = "ALONE", concurrency = "2")
        @JmsListener(destination = "SWITCHED.OFF")
        @SendTo("ALONE.OUT")
        public String echo(String text) {
            return text;
        }
    }

    static class UntransactedSubscriber extends Simple {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            factory.setSessionTransacted(false);
            factory.setPubSubDomain(true);
            factory.setReplyPubSubDomain(false);
        }
    }

    @Test
    void anUntransactedSubscriberGetsAPortOnlyOnRequest() {
        try (Site site = Site.with("ORDERS"); JMSContext client = site.client()) {
            site.start(Map.of(), UntransactedSubscriber.class);
            assertThat(site.logged("BSTP4310W")).singleElement().asString().contains("ports.orders.enabled=true");
            await().until(site.container("orders")::isRegisteredWithDestination);
            Stream.of("poison", "1").forEach(text -> client.createProducer().send(client.createTopic("ORDERS"), text));
            await().until(() -> site.queue("ORDERS.OUT").isSettledAt(1));
            site.application.close();

            site.start(Map.of("backstop.ports.orders.enabled", "true"), UntransactedSubscriber.class);
            Ports.awaitState("orders", "STARTED");
        }
    }

    @Test
    void anUntransactedListenerKeepsItsExclusiveQueue() {
        try (Site site = Site.with("ORDERS")) {
            site.queueManager.mqsc("ALTER QLOCAL(ORDERS) DEFSOPT(EXCL)");
            site.send("ORDERS", "1");
            site.start(Site.NOT_CONSERVATIVE, FailuresTest.Untransacted.class);

            await().until(() -> site.queue("ORDERS.OUT").isSettledAt(1));
            assertThat(site.logged("BSTP4310W")).singleElement().asString().contains("keep the queue to itself");
        }
    }

    @Test
    void eachListenerWithoutAPortIsNamedAndStillWorks() {
        String[] queues = {"JTA", "WRAPPED", "SIMPLE", "ALONE", "SWITCHED.OFF"};
        try (Site site = Site.with(queues)) {
            site.queueManager.mqsc("ALTER QLOCAL(ALONE) NOSHARE");
            site.start(Map.of("backstop.ports.SWITCHED.OFF.enabled", "false",
                    "backstop.ports.SWITCHED.OFF.retry-for", "1m"), Unusual.class);
            // The stand-in for JTA commits nothing.
            Stream.of(queues).filter(queue -> !queue.equals("JTA")).forEach(queue -> site.send(queue, queue));

            await().until(() -> site.queue("ALONE.OUT").isSettledAt(queues.length - 1));
            assertThat(site.logged("BSTP4310W")).satisfiesExactlyInAnyOrder(
                    line -> assertThat(line).contains("listener JTA", "Unusual.echo", "no JTA"),
                    line -> assertThat(line).contains("listener WRAPPED", "neither IBM's nor a known wrapper"),
                    line -> assertThat(line).contains("listener SIMPLE", "SimpleMessageListenerContainer"),
                    line -> assertThat(line).contains("listener ALONE", "SHARE"),
                    line -> assertThat(line).contains("listener SWITCHED.OFF", "enabled is false"),
                    line -> assertThat(line).contains("bean ownContainer"));
            assertThat(Ports.all()).isEmpty();
        }
    }

    @Test
    void aListenerWithPortPropertiesThatCannotHaveAPortFailsTheStart() {
        try (Site site = Site.with("JTA", "WRAPPED", "SIMPLE", "ALONE", "SWITCHED.OFF")) {
            assertThatThrownBy(() -> site.start(Map.of("backstop.ports.jta.retry-for", "1m"), Unusual.class))
                    .hasStackTraceContaining("backstop.ports.JTA has values");
        }
    }

    @Test
    void aValueOfTheFactoryThatAPortWouldDropKeepsTheListenerOnSpring() throws JMSException {
        try (Site site = Site.with("ORDERS")) {
            MQConnectionFactory factory = Site.factory(site.queueManager.port());
            factory.setSSLCertStores("ldap://127.0.0.1:" + site.queueManager.port());
            site.start(factory, Map.of(), Simple.class);
            assertThat(site.logged("BSTP4310W")).singleElement().asString().contains("CERT_STORES");
        }
    }

    @Test
    void onAnOlderBootEveryListenerStaysOnSpring() throws JMSException {
        try (Site site = Site.with("ORDERS")) {
            site.classLoader = new ClassLoader(site.classLoader) {
                @Override
                protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                    if (name.equals(OlderBootAutoConfiguration.CLASS_SINCE_BOOT_3_5)) {
                        throw new ClassNotFoundException(name);
                    }
                    return super.loadClass(name, resolve);
                }
            };
            site.start(Map.of(), Simple.class);
            site.send("ORDERS", "1");

            assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1");
            assertThat(site.logged("BSTP4310W")).singleElement().asString().contains("needs Spring Boot 3.5");
            assertThat(Ports.all()).isEmpty();
        }
    }

    static Site secured(String password) {
        return new Site(QuickUsers.add(EmbeddedQueueManager.named("QM1")::users, QuickUsers.line("app", "", password))
                .mqsc(SECURED));
    }

    @Test
    void knownWrappersAreLookedThroughAndTheirLoginIsUsed() throws JMSException {
        try (Site site = secured("sesame")) {
            MQConnectionFactory factory = Site.factory(site.queueManager.port());
            factory.setChannel("APP");
            UserCredentialsConnectionFactoryAdapter login = new UserCredentialsConnectionFactoryAdapter();
            login.setTargetConnectionFactory(factory);
            login.setUsername("app");
            login.setPassword("sesame");
            JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
            pool.setConnectionFactory(login);
            CachingConnectionFactory caching = new CachingConnectionFactory(pool);
            caching.setClientId("shop");
            site.start(caching, Site.NOT_CONSERVATIVE, Simple.class);
            new JmsTemplate(login).convertAndSend("ORDERS", "1");

            await().until(() -> site.queue("ORDERS.OUT").isSettledAt(1));
            assertThat(site.logged("BSTP4310W")).isEmpty();
            assertThat(Ports.port("orders").getSettings()).as("the user may not put messages back")
                    .containsEntry("outageDetection", "false");
            pool.stop();
        }
    }

    @Test
    void withConservativeAListenerWhoseOutcomesWouldChangeGetsNoPort() {
        try (Site site = Site.with("ORDERS")) {
            site.start(Map.of("backstop.conservative", "true"), FailuresTest.Untransacted.class);

            assertThat(site.logged("BSTP4310W")).singleElement().asString().contains("would change its outcomes");
            assertThat(Ports.exists("orders")).isFalse();
        }
    }
}
