// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.Ports;
import jakarta.jms.ConnectionFactory;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.util.backoff.FixedBackOff;

/** Each setter of Spring's container is carried over or reported. */
class ContainerSettersTest {
    /** The port reads these, or the container goes on using them around each call of the listener. */
    private static final Set<String> CARRIED_OVER = Set.of("setAcceptMessagesWhileStopping", "setAutoStartup",
            "setBeanName", "setConcurrency", "setConcurrentConsumers", "setConnectionFactory", "setDestination",
            "setDestinationName", "setDestinationResolver", "setDurableSubscriptionName", "setErrorHandler",
            "setExceptionListener", "setMaxConcurrentConsumers", "setMessageConverter", "setMessageListener",
            "setMessageSelector", "setObservationRegistry", "setPhase", "setPubSubDomain", "setReplyPubSubDomain",
            "setReplyQosSettings", "setSessionAcknowledgeMode", "setSessionAcknowledgeModeName", "setSessionTransacted",
            "setSubscriptionDurable", "setSubscriptionName", "setSubscriptionShared", "setTransactionManager",
            "setTransactionName", "setTransactionTimeout", "setVirtualThreads", "setupMessageListener");

    private static final Map<String, Reported> REPORTED = Map.ofEntries(
            entry("setAcknowledgeAfterListener", stays("acknowledgeAfter", c -> c.setAcknowledgeAfterListener(false))),
            entry("setExposeListenerSession", stays("exposeListenerSession", c -> c.setExposeListenerSession(false))),
            entry("setPubSubNoLocal", stays("pubSubNoLocal", c -> c.setPubSubNoLocal(true))),
            entry("setBackOff", unused("back-off or recovery interval", c -> c.setBackOff(new FixedBackOff(7, 7)))),
            entry("setRecoveryInterval", unused("back-off or recovery interval", c -> c.setRecoveryInterval(7))),
            entry("setCacheLevel", unused("cache level", c -> c.setCacheLevel(0))),
            entry("setCacheLevelName", unused("cache level", c -> c.setCacheLevelName("CACHE_SESSION"))),
            entry("setClientId", unused("client id", c -> c.setClientId("shop"))),
            entry("setIdleConsumerLimit", unused("idle consumer limit", c -> c.setIdleConsumerLimit(7))),
            entry("setIdleReceivesPerTaskLimit",
                    unused("idle receives per task", c -> c.setIdleReceivesPerTaskLimit(7))),
            entry("setIdleTaskExecutionLimit", unused("idle task executions", c -> c.setIdleTaskExecutionLimit(7))),
            entry("setMaxMessagesPerTask", unused("messages per task", c -> c.setMaxMessagesPerTask(7))),
            entry("setReceiveTimeout", unused("receive timeout", c -> c.setReceiveTimeout(7))),
            entry("setTaskExecutor", unused("task executor", c -> c.setTaskExecutor(new SimpleAsyncTaskExecutor()))));

    private record Reported(String id, String words, Consumer<DefaultMessageListenerContainer> set) { }

    record Listener(List<Thread> threads, List<ClassLoader> loaders) {
        Listener() {
            this(new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
        }

        public void receive(String text) {
            loaders.add(Thread.currentThread().getContextClassLoader());
            threads.add(Thread.currentThread());
        }
    }

    private static Reported unused(String words, Consumer<DefaultMessageListenerContainer> set) {
        return new Reported("BSTP4313I", "factory: " + words, set);
    }

    private static Reported stays(String words, Consumer<DefaultMessageListenerContainer> set) {
        return new Reported("BSTP4310W", words, set);
    }

    private static Listener listen(Site site, Map<String, String> properties,
            Consumer<DefaultMessageListenerContainer> set) {
        Map<String, String> all = new HashMap<>(Site.NOT_CONSERVATIVE);
        all.putAll(properties);
        site.start(all, Object.class);
        DefaultJmsListenerContainerFactory containers = new DefaultJmsListenerContainerFactory() {
            @Override
            protected void initializeContainer(DefaultMessageListenerContainer container) {
                set.accept(container);
            }
        };
        containers.setConnectionFactory(site.application.getBean(ConnectionFactory.class));
        containers.setSessionTransacted(true);
        Listener listener = new Listener();
        site.listen("ORDERS", listener, containers);
        return listener;
    }

    static Set<String> reported() {
        return new TreeSet<>(REPORTED.keySet());
    }

    @Test
    void noSetterIsOverlooked() {
        assertThat(Stream.of(DefaultMessageListenerContainer.class.getMethods()).map(Method::getName)
                .filter(name -> name.startsWith("set")).distinct()).containsExactlyInAnyOrderElementsOf(
                        Stream.concat(CARRIED_OVER.stream(), reported().stream()).toList());
    }

    /** Only this part also runs with the Spring of Boot 4. */
    @Tag("spring")
    @Test
    void norIsOneOfALaterSpring() {
        noSetterIsOverlooked();
    }

    @Tag("spring")
    @ParameterizedTest
    @MethodSource("reported")
    void aValueThatThePortDoesNotUseIsNamed(String setter) {
        Reported expected = REPORTED.get(setter);
        try (Site site = Site.with("ORDERS")) {
            listen(site, Map.of(), expected.set());

            assertThat(site.logged(expected.id())).singleElement().asString().contains(expected.words());
        }
    }

    @Tag("spring")
    @Test
    void soIsAConcurrencyThatThePortDoesNotHaveAndEachValueBesideAnExecutor() {
        try (Site site = Site.with("ORDERS")) {
            listen(site, Map.of("backstop.ports.ORDERS.maximum-sessions", "2"), container -> {
                container.setConcurrency("2-5");
                container.setTaskExecutor(new SimpleAsyncTaskExecutor());
                container.setMaxMessagesPerTask(7);
            });

            assertThat(site.logged("BSTP4313I")).singleElement().asString()
                    .contains("concurrency", "task executor", "messages per task");
        }
    }

    @Tag("slow")
    @Test
    void valuesThatAreCarriedOverAreNotNamed() {
        try (Site site = Site.with("ORDERS")) {
            listen(site, Map.of(), container -> {
                container.setConcurrency("2-5");
                container.setPubSubDomain(true);
                container.setSubscriptionShared(true);
                container.setSubscriptionName("orders");
                container.setClientId("shop");
            });

            assertThat(Ports.port("ORDERS").getMaximumSessions()).isEqualTo(5);
            assertThat(site.logged("BSTP4313I")).isEmpty();
        }
    }

    @Tag("slow")
    @EnabledForJreRange(min = JRE.JAVA_21)
    @ParameterizedTest
    @CsvSource({"setter, none, true", "setter, production, true", "executor, none, true", "neither, none, false"})
    void thePortUsesVirtualThreadsWhereTheContainerWould(String way, String profile, boolean virtual)
            throws ReflectiveOperationException {
        try (Site site = Site.with("ORDERS")) {
            site.queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
            Listener listener = listen(site, Map.of("backstop.profile", profile), container -> {
                container.setVirtualThreads(way.equals("setter"));
                if (way.equals("executor")) {
                    container.setTaskExecutor(new VirtualThreadTaskExecutor());
                }
            });
            site.send("ORDERS", "1", "2");
            await().until(() -> listener.threads().size() == 2 && site.queue("ORDERS").isSettledAt(0));

            assertThat(Ports.port("ORDERS").getCommitted()).isPositive();
            for (Thread thread : listener.threads()) {
                assertThat(Thread.class.getMethod("isVirtual").invoke(thread)).isEqualTo(virtual);
            }
            assertThat(listener.loaders()).containsOnly(Listener.class.getClassLoader());
        }
    }
}
