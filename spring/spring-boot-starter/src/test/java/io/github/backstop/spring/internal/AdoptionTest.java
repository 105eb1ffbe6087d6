// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.util.Map;
import java.util.function.Supplier;
import java.util.logging.LogManager;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.ConnectionFactoryUtils;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.backoff.ExponentialBackOff;
import org.springframework.util.backoff.FixedBackOff;

/** What an application reads and gets when it adds the starter. */
@Tag("spring")
class AdoptionTest {
    private static final String CONSERVATIVE = "backstop.conservative";

    private final Site site = Site.with("ORDERS");

    static class WithExecutor extends Simple {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            factory.setTaskExecutor(new SimpleAsyncTaskExecutor());
            factory.setBackOff(new ExponentialBackOff());
        }
    }

    static class Peculiar extends FailuresTest.WithoutADatabase {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            super.configure(factory);
            down = false;
            factory.setCacheLevel(DefaultMessageListenerContainer.CACHE_CONSUMER);
            factory.setBackOff(new FixedBackOff(100, 3));
            factory.setPubSubDomain(true);
        }
    }

    static class Handling extends Simple {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            factory.setErrorHandler(failure -> { });
        }
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void withoutConservativeAPortNamesTheValuesThatItDoesNotUse() {
        site.start(Site.NOT_CONSERVATIVE, WithExecutor.class);

        assertThat(site.logged("BSTP4313I").get(0)).contains("task executor", "back-off", "receive timeout");
        assertThat(site.logged("BSTP4312W")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"profile, none, false", "profile, production, true", "retry-for, 1m, true",
        "ports.orders.retry-for, 1m, true", "outage-detection, true, true"})
    void conservativeDetectsOutagesOnRequest(String property, String value, String expected) {
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        site.start(Map.of("backstop." + property, value), Simple.class);
        Ports.awaitState("orders", "STARTED");
        assertThat(Ports.port("orders").getSettings()).containsEntry("outageDetection", expected);
    }

    @Test
    void conservativeNamesAListenerThatWouldChangeAndTakesItInOnRequest() {
        site.start(Map.of(CONSERVATIVE, "true", "concurrency", "2"), Peculiar.class);
        assertThat(site.logged("BSTP4310W")).singleElement().asString()
                .contains("back-off", "cached session", "subscription of its own", "ports.orders.enabled=true");
        site.application.close();

        site.start(Map.of("backstop.ports.orders.enabled", "true"), WithExecutor.class);
        Ports.awaitState("orders", "STARTED");
    }

    @ParameterizedTest
    @CsvSource({"maximum-retries, 2", "outage-detection, true", "profile, production"})
    void withAnErrorHandlerLogAndHealthLackTheExceptionsText(String property, String value) {
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        site.start(Map.of("backstop." + property, value), Handling.class);
        site.application.getBean(Simple.class).work = text -> {
            throw new IllegalStateException(text, new ConnectException(text));
        };
        site.send("ORDERS", "Secret", "Secret", "Secret");
        PortsHealth health = new PortsHealth(site.application.getBean(ListenerPorts.class));
        Supplier<String> details = () -> health.report((status, ports) -> ports.toString());

        assertThat(await().until(details::get, text -> text.contains("ConnectException"))).doesNotContain("Secret");
        site.application.close();
        assertThat(site.log.lines().toString()).contains("ConnectException").doesNotContain("Secret");
    }

    @Test
    void aPortsFailureLeavesTheApplicationsConnectionOpen() throws JMSException {
        CachingConnectionFactory caching = new CachingConnectionFactory(Site.factory(site.queueManager.port()));
        site.start(caching, Map.of("backstop.recovery-interval", "1"), Simple.class);
        site.container("orders").setExceptionListener(caching); // as Boot does
        Session own = ConnectionFactoryUtils.getTargetSession(caching.createConnection().createSession());
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS) GET(DISABLED)");
        await().until(site.container("orders")::isRecovering);
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS) GET(ENABLED)");
        Ports.awaitState("orders", "STARTED");

        own.createProducer(own.createQueue("ORDERS")).send(own.createTextMessage("1"));
        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1");
    }

    @Test
    void aConcurrencyThatTheQueueRefusesIsLoggedAndThePortGoesOn() throws JMSException {
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS) NOSHARE");
        site.start(Map.of(), Simple.class);
        await().until(site.container("orders")::isRegisteredWithDestination);
        site.container("orders").setMaxConcurrentConsumers(3);
        await().until(() -> !site.logged("BSTP4312W").isEmpty());

        site.send("ORDERS", "1");
        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1");
    }

    @Test
    void theStopIsLoggedAfterTheJvmHasResetItsLogging() throws IOException {
        try (AdapterLog ofApplication = new AdapterLog("")) {
            site.start(Map.of(), Simple.class);
            Ports.awaitState("orders", "STARTED");
            LogManager.getLogManager().reset();
            site.application.close();
            await().until(() -> ofApplication.lines().toString().contains("its application stopped it"));
        } finally {
            LogManager.getLogManager().readConfiguration();
        }
    }

    @Test
    void theContainerLogsUnderSpringsName() {
        DefaultMessageListenerContainer made = new DefaultMessageListenerContainer();
        assertThat(new DirectFieldAccessor(new PortContainer(made, null, null, false)).getPropertyValue("logger"))
                .isSameAs(new DirectFieldAccessor(made).getPropertyValue("logger"));
    }

    /** As a mocking library makes it: of IBM's own class, and without a constructor. */
    private static MQConnectionFactory mock() {
        return new SpringObjenesis().newInstance(MQConnectionFactory.class);
    }

    @Test
    void aMockedFactoryLeavesTheListenerOnSpringUnlessItNeedsItsPort() {
        Map<String, String> production = Map.of("backstop.profile", "production",
                "backstop.state-directory", Site.stateDirectory());
        site.start(mock(), production, ContainerCallsTest.Reporting.class);
        assertThat(site.logged("BSTP4310W")).singleElement().asString().contains("mock");
        site.application.close();
        assertThatThrownBy(() -> site.start(mock(), Map.of("backstop.ports.orders.retry-for", "1m"), Simple.class))
                .hasStackTraceContaining("backstop.ports.orders has values")
                .hasStackTraceContaining("set backstop.enabled=false");

        site.start(production, Simple.class);
        Ports.awaitState("orders", "STARTED");
        Ports.port("orders").stop("test");
        site.container("orders").setConnectionFactory(mock());
        assertThatThrownBy(site.container("orders")::start).hasMessageContaining("port orders has run");
        site.application.close();
        assertThatThrownBy(() -> site.start(mock(), production, Simple.class)).hasStackTraceContaining("saved stop");
    }

    /** What the fleet's member answers. */
    public interface FleetMXBean {
        String stoppedEverywhereBy(String port);
    }

    @Test
    void aStopOnAllServersFailsTheStartOfAListenerThatWouldStayOnSpring() throws JMException {
        ObjectName fleet = new ObjectName("io.github.backstop:type=Fleet");
        FleetMXBean stops = port -> port.equals("orders") ? "operator" : "";
        ManagementFactory.getPlatformMBeanServer().registerMBean(stops, fleet);
        try {
            site.send("ORDERS", "1");
            assertThatThrownBy(() -> site.start(mock(), Map.of(), Simple.class)).hasStackTraceContaining("saved stop");
            assertThatThrownBy(() -> site.start(Map.of(), WithExecutor.class))
                    .hasStackTraceContaining("saved stop");
            assertThat(site.queue("ORDERS").isSettledAt(1)).isTrue();

            site.start(Map.of("id", "other"), WithExecutor.class);
            await().until(() -> site.queue("ORDERS.OUT").isSettledAt(1));
        } finally {
            ManagementFactory.getPlatformMBeanServer().unregisterMBean(fleet);
        }
    }
}
