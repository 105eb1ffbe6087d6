// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.Waits;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.web.client.RestTemplate;

/** What a port does with failures. */
class FailuresTest {
    private final Site site = Site.with("ORDERS");

    static class Untransacted extends Simple {
        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            factory.setSessionTransacted(false);
        }
    }

    static class Watching extends Simple {
        final List<JMSException> reported = new CopyOnWriteArrayList<>();

        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            factory.setExceptionListener(reported::add);
        }
    }

    static class WithoutADatabase extends Simple {
        final AtomicInteger refused = new AtomicInteger();
        volatile boolean down = true;

        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            factory.setTransactionManager(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:") {
                @Override
                public Connection getConnection() throws SQLException {
                    if (down) {
                        throw new SQLException("refusal " + refused.incrementAndGet(), "08001");
                    }
                    return super.getConnection();
                }
            }));
        }
    }

    @AfterEach
    void close() {
        site.close();
    }

    private Simple application() {
        return site.application.getBean(Simple.class);
    }

    @Test
    void anOutageOfAServiceBacksOutOnlyPoison() throws IOException, JMSException {
        AtomicInteger status = new AtomicInteger(503);
        HttpServer service = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        service.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status.get(), -1);
            exchange.close();
        });
        service.start();
        try {
            site.start(Map.of("backstop.outage-detection", "true", "backstop.outage-pause", "1",
                    "backstop.outage-pause-limit", "1"), Simple.class);
            RestTemplate client = new RestTemplate();
            application().work = text -> client.delete("http://127.0.0.1:" + service.getAddress().getPort());
            site.send("ORDERS", IntStream.range(0, 104).mapToObj(n -> n % 26 == 5 ? "poison" : "" + n)
                    .toArray(String[]::new));
            await().until(() -> Ports.port("orders").isPaused() && application().seen.size() > 3);
            status.set(204);

            assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).hasSize(100).doesNotHaveDuplicates();
            assertThat(site.onceEmpty("ORDERS", "ORDERS.BOQ")).isEqualTo(Collections.nCopies(4, "poison"));
        } finally {
            service.stop(0);
        }
    }

    /** The port has no outage detection either if its user may not put messages back. */
    @Test
    @Tag("slow")
    void nothingIsBackedOutWhileTheContainersTransactionCannotBegin() throws JMSException {
        site.send("ORDERS", "1");
        site.start(Map.of("backstop.outage-detection", "false", "backstop.recovery-interval", "1"),
                WithoutADatabase.class);
        WithoutADatabase database = site.application.getBean(WithoutADatabase.class);
        await().until(() -> database.refused.get() >= 3);
        AtomicBoolean stopped = new AtomicBoolean();
        site.registry().stop(() -> stopped.set(true));
        await().until(() -> stopped.get() && Ports.port("orders").getActiveSessions() == 0);
        site.registry().start();
        int before = database.refused.get();
        await().until(() -> database.refused.get() > before || site.depth("ORDERS") == 0);
        database.down = false;

        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1");
    }

    @Test
    @Tag("slow")
    void norWhileAPortThatHasRestartedByItselfIsStillShownAsStopped() {
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS.BOQ) PUT(DISABLED)\nALTER QMGR DEADQ(' ')");
        site.start(Map.of("backstop.outage-detection", "false", "backstop.recovery-interval", "1"),
                WithoutADatabase.class);
        WithoutADatabase database = site.application.getBean(WithoutADatabase.class);
        database.down = false;
        site.send("ORDERS", "poison");
        await().until(() -> Ports.port("orders").getStoppedBy().equals("NO_PLACE_FOR_MESSAGE"));
        database.down = true;
        // A move would end the stop that is shown, and each refused one has raised the backout count.
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(200)");
        await().until(() -> database.refused.get() >= 2);

        assertThat(Ports.port("orders").getRolledBack()).isEqualTo(3);
    }

    @Test
    void thePortReconnectsMoreOftenThanWebSpheresWould() throws JMSException {
        try (Wire wire = new Wire(site.queueManager.port())) {
            wire.refuse(true);
            site.start(Site.factory(wire.port()), Map.of(), Watching.class);
            for (int attempts = 1; attempts < 8; attempts++) {
                int reports = attempts;
                await().until(() -> site.application.getBean(Watching.class).reported.size() >= reports);
                assertThat(site.container("orders").isRunning()).isTrue();
                wire.refuse(attempts < 7);
                Ports.port("orders").start(); // tries at once
            }
            site.send("ORDERS", "1");
            assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1");
            assertThat(Ports.port("orders").getSettings()).containsEntry("recoveryInterval", "5");
            site.application.close();
        }
    }

    @Test
    void withoutBothreshPoisonStopsThePortOnlyAtALimit() {
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        site.send("ORDERS", "poison");
        site.start(Map.of(), Simple.class);
        await().until(() -> application().seen.size() > 5);
        assertThat(Ports.port("orders").getState()).isEqualTo("STARTED");
        site.application.close();

        site.start(Map.of("backstop.maximum-retries", "3"), Simple.class);
        await().until(() -> Ports.port("orders").getStoppedBy().equals("POISON"));
        assertThat(site.container("orders").isRunning()).isFalse();
    }

    @Test
    void anUntransactedListenersFailureIsKept() throws JMSException {
        site.start(Site.NOT_CONSERVATIVE, Untransacted.class);
        site.send("ORDERS", "poison", "1");

        assertThat(site.onceEmpty("ORDERS", "ORDERS.BOQ")).containsExactly("poison");
        assertThat(application().seen).containsExactlyInAnyOrder("poison", "poison", "poison", "1");
        assertThat(site.logged("BSTP4311I")).hasSize(1);
    }

    @Test
    void anUntransactedListenersFailureHoldsNobodyUp() {
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)"); // it stays, so the next one must pass it
        site.start(Site.NOT_CONSERVATIVE, Untransacted.class);
        site.send("ORDERS", "poison", "1");

        await().until(() -> site.queue("ORDERS.OUT").isSettledAt(1) && site.depth("ORDERS") == 1);
        assertThat(application().seen).startsWith("poison").containsOnlyOnce("1");
    }

    @Test
    @Tag("slow")
    void aMessageThatNoQueueAcceptsStopsThePortUntilOneDoes() throws JMSException {
        site.queueManager.mqsc("ALTER QMGR DEADQ(' ')\nALTER QLOCAL(ORDERS.BOQ) PUT(DISABLED)");
        site.start(Map.of("backstop.recovery-interval", "1", "backstop.conservative", "false"), Untransacted.class);
        site.send("ORDERS", "poison");
        await().until(() -> !site.logged("BSTP0015E").isEmpty());
        await().until(() -> !site.logged("BSTP0154W").isEmpty());

        site.send("ORDERS", "1");
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS.BOQ) PUT(ENABLED)");
        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1");
        assertThat(site.onceEmpty("ORDERS", "ORDERS.BOQ")).containsExactly("poison");
    }

    @ParameterizedTest
    @CsvSource({", DEGRADED", "ADAPTER_STOPPED, DEGRADED", "'POISON,STALLED', DOWN"})
    @Tag("slow")
    void aListenerThatRunsForLongTakesTheApplicationDownOnlyOnRequest(String down, String expected) {
        Map<String, String> properties = new HashMap<>(Map.of("backstop.profile", "production",
                "backstop.hung-delivery-threshold", "1"));
        properties.compute(StarterProperties.HEALTH_DOWN, (name, none) -> down);
        site.start(properties, Simple.class);
        Semaphore finish = new Semaphore(0);
        application().work = text -> Waits.holdUninterruptibly(finish::tryAcquire);
        site.send("ORDERS", "1");
        await().until(() -> Ports.port("orders").isStalled());
        String health = new PortsHealth(site.application.getBean(ListenerPorts.class))
                .report((status, details) -> status);
        finish.release();

        assertThat(health).isEqualTo(expected);
    }

    /** Spring's test framework keeps several contexts of one application open. */
    @Test
    @Tag("slow")
    void twoContextsInOneJvmMayHaveTheSameListener() throws Exception {
        Map<String, String> shared = Map.of("backstop.state-directory", Site.stateDirectory());
        site.start(shared, Simple.class);
        try (Site second = Site.with("ORDERS")) {
            second.start(shared, Simple.class);
            second.send("ORDERS", "2");
            assertThat(second.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("2");
        }
        site.send("ORDERS", "1");
        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1");
        assertThat(site.logged("BSTP4310W")).isEmpty();
    }

    @Test
    void aQueueThatIsDefinedAfterTheStartGetsItsPort() throws JMSException {
        site.queueManager.mqsc("DELETE QLOCAL(ORDERS)");
        site.start(Map.of("backstop.recovery-interval", "1", "concurrency", "2-5"), Watching.class);
        await().until(() -> !site.application.getBean(Watching.class).reported.isEmpty());
        site.queueManager.mqsc("DEFINE QLOCAL(ORDERS)");
        site.send("ORDERS", "1");

        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1");
        assertThat(site.logged("BSTP4310W")).isEmpty();
        await().until(() -> site.container("orders").getActiveConsumerCount() == 5);
    }

    @Test
    @Tag("slow")
    void theDestinationIsResolvedAtEachStart() throws JMSException {
        site.start(Map.of(), Simple.class);
        site.registry().stop();
        site.container("orders").setDestinationResolver((session, name, topic) ->
                session.createQueue(name.equals("ORDERS") ? "ORDERS.BOQ" : name));
        site.registry().start();

        site.send("ORDERS.BOQ", "2");
        assertThat(site.onceEmpty("ORDERS.BOQ", "ORDERS.OUT")).containsExactly("2");
    }

    @Test
    void aShutdownWaitsForTheDeliveryAndIsNoOperatorsStop() throws JMSException {
        Map<String, String> production = Map.of("backstop.profile", "production",
                "backstop.state-directory", Site.stateDirectory());
        site.start(production, Simple.class);
        assertThat(Thread.getAllStackTraces().keySet()).as("a thread that keeps the JVM alive")
                .anyMatch(thread -> thread.getName().startsWith("listener-port-") && !thread.isDaemon());
        Semaphore finish = new Semaphore(0);
        application().work = text -> Waits.holdUninterruptibly(finish::tryAcquire);
        site.send("ORDERS", "1", "2");
        await().until(finish::hasQueuedThreads);

        CompletableFuture<Void> closed = CompletableFuture.runAsync(site.application::close);
        Ports.awaitState("orders", "STOPPING");
        assertThat(closed).isNotDone();
        finish.release();
        closed.join();
        assertThat(site.depth("ORDERS.OUT")).isEqualTo(1);
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().startsWith("listener-port-")));

        site.start(production, Simple.class);
        assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("1", "2");
    }
}
