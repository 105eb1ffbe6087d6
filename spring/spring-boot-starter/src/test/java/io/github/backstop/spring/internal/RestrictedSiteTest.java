// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.QuickUsers;
import jakarta.jms.JMSException;
import java.net.ConnectException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jms.annotation.JmsListenerConfigurer;
import org.springframework.jms.config.JmsListenerEndpointRegistrar;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

/** What a listener's port needs of the queue manager, and what its log says when it does not get that. */
@Tag("spring")
class RestrictedSiteTest {
    private static final String CHANNEL = "DEFINE CHANNEL(APP) CHLTYPE(SVRCONN) SHARECNV(1)";
    /** For moves, checks and the queue watch. */
    private static final int SHARED = 6;

    private Site site;

    @AfterEach
    void close() {
        site.close();
    }

    private MQConnectionFactory factory() throws JMSException {
        MQConnectionFactory factory = Site.factory(site.queueManager.port());
        factory.setChannel("APP");
        return factory;
    }

    @ParameterizedTest
    @CsvSource({"none, 1", "production, 1", "production, 2"})
    void withAuthorityOnAnAliasAloneThePortWarnsAndDelivers(String profile, String concurrency) throws JMSException {
        site = new Site(QuickUsers.add(EmbeddedQueueManager.named("QM1")::users, QuickUsers.line("app", "", "secret"))
                .mqsc(Site.queues("HIDDEN") + """
                        DEFINE CHANNEL(APP) CHLTYPE(SVRCONN) MCAUSER('app')
                        DEFINE QALIAS(ORDERS) TARGET(HIDDEN)
                        DEFINE QLOCAL(ORDERS.OUT)
                        SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
                        SET AUTHREC PROFILE(ORDERS) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET,BROWSE,INQ,PUT)
                        SET AUTHREC PROFILE(ORDERS.OUT) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(PUT,INQ)
                        """));
        site.start(factory(), Map.of("backstop.profile", profile, "concurrency", concurrency,
                "backstop.outage-pause", "1", "backstop.conservative", "false"), Simple.class);
        Simple listener = site.application.getBean(Simple.class);
        listener.work = text -> {
            if (listener.seen.size() == 1) {
                throw new IllegalStateException(new ConnectException("refused"));
            }
        };

        new JmsTemplate(factory()).convertAndSend("ORDERS", "1");

        await().until(() -> site.queue("ORDERS.OUT").isSettledAt(1) && !site.logged("BSTP0403W").isEmpty());
        assertThat(listener.seen).containsExactly("1", "1");
        assertThat(site.logged("BSTP0403W").get(0)).contains("no INQ on queue HIDDEN", "alias ORDERS");
    }

    @Test
    void aPortThatIsRefusedAChannelInstanceNamesTheLimitsAndStartsWhenThereIsRoom() throws JMSException {
        site = Site.with("ORDERS");
        site.queueManager.mqsc(CHANNEL + " MAXINSTC(1)");
        site.start(factory(), Map.of("backstop.recovery-interval", "1"), Simple.class);

        ListenerPortMXBean port = Ports.awaitState("orders", "RECOVERING");
        assertThat(port.getReason()).contains("2537", "A channel instance was refused", "MAXINSTC");
        site.queueManager.mqsc("ALTER CHANNEL(APP) CHLTYPE(SVRCONN) MAXINSTC(9)");

        Ports.awaitState("orders", "STARTED");
        await().until(() -> !site.logged("BSTP0013W").isEmpty());
        assertThat(site.logged("BSTP0013W")).noneMatch(line -> line.contains("2147483647"));
    }

    static class TenListeners extends Simple implements JmsListenerConfigurer {
        @Value("${concurrency}")
        private String concurrency;

        @Override
        public void configureJmsListeners(JmsListenerEndpointRegistrar registrar) {
            for (int i = 1; i < 10; i++) {
                SimpleJmsListenerEndpoint endpoint = new SimpleJmsListenerEndpoint();
                endpoint.setId("listener" + i);
                endpoint.setDestination("ORDERS");
                endpoint.setConcurrency(concurrency);
                endpoint.setMessageListener(message -> { });
                registrar.registerEndpoint(endpoint);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 20", "1-3, 0, 40", "1, 900, 30"})
    void tenIdlePortsHoldTheChannelInstancesThatTheManualGives(String concurrency, String retryFor, int own)
            throws JMSException {
        site = Site.with("ORDERS");
        site.queueManager.mqsc(CHANNEL);
        try (Wire wire = new Wire(site.queueManager.port())) {
            MQConnectionFactory factory = Site.factory(wire.port());
            factory.setChannel("APP");
            site.start(new CachingConnectionFactory(factory), Map.of("concurrency", concurrency,
                    "backstop.retry-for", retryFor), TenListeners.class);
            site.registry().getListenerContainerIds().forEach(id -> Ports.awaitState(id, "STARTED"));

            await().untilAsserted(() -> assertThat(wire.connections()).isBetween(own, own + SHARED));
            site.application.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "4, false"})
    void anOrdinaryStartAndStopUseNoWordsOfAServerAndWarnOfNoPort(String concurrency, String detects) {
        site = Site.with("ORDERS");
        site.start(Map.of("concurrency", concurrency, "backstop.outage-detection", detects), Simple.class);
        Ports.awaitState("orders", "STARTED");

        site.application.close();

        await().until(() -> !site.logged("BSTP0010I").isEmpty());
        assertThat(site.logged("BSTP0010I")).allMatch(line -> line.contains(" 0 in flight"));
        assertThat(site.log.lines()).noneMatch(line -> line.matches(
                "BSTP\\d+W port .*|.*(resource adapter|activation spec).*"));
    }
}
