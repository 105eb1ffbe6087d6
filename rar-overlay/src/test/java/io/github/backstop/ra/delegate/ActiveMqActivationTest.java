// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.platform.ActiveMqInternals;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import jakarta.resource.ResourceException;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.activemq.command.ConsumerInfo;
import org.apache.activemq.ra.ActiveMQEndpointWorker;
import org.apache.activemq.ra.ActiveMQResourceAdapter;
import org.apache.activemq.ra.ServerSessionPoolImpl;
import org.apache.activemq.transport.Transport;
import org.apache.activemq.transport.TransportFactory;
import org.apache.activemq.transport.TransportFilter;
import org.apache.activemq.transport.tcp.TcpTransportFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ports that start and stop at the same time on one adapter of ActiveMQ Classic. */
class ActiveMqActivationTest extends ActiveMqFixture {
    private final TestBean bean = TestBean.transacted("waiting", (message, transaction) -> Waits.join(release));

    @BeforeEach
    void startOnePort() throws Exception {
        activate("one");
        awaitConsumers("one", 1);
    }

    @Test
    void aStartWaitsForAnotherStart() throws Exception {
        holdActivations();
        activate("two");
        activate("three");

        await().until(() -> release.getNumberOfDependents() + blockedIn(WrappedAdapter.class) == 2);
        assertThat(release.getNumberOfDependents()).isEqualTo(1);

        release.complete(null);
        for (String port : new String[] {"two", "three"}) {
            awaitConsumers(port, 1);
            Ports.awaitState(port, "STARTED").stop();
            awaitConsumers(port, 0);
        }
    }

    @Test
    void aStopWaitsForAStart() throws Exception {
        holdActivations();
        activate("two");
        await().until(() -> release.getNumberOfDependents() == 1);

        CompletableFuture<Void> stop = CompletableFuture.runAsync(Ports.port("one")::stop);

        await().until(() -> stop.isDone() || blockedIn(ActiveMQResourceAdapter.class) == 1);
        assertThat(consumers("one")).isEqualTo(1);
        release.complete(null);
        awaitConsumers("one", 0);
        awaitConsumers("two", 1);
    }

    @Test
    void aStopThatWaitsForItsBeanDelaysNoStart() throws Exception {
        activate("hangs", bean, spec -> spec.setDrainTimeout("1"));
        send("hangs", List.of("slow"));
        await().until(() -> release.getNumberOfDependents() == 1);
        CompletableFuture<Void> stop = CompletableFuture.runAsync(Ports.port("hangs")::stop);
        await().until(() -> isRunning(ActiveMQResourceAdapter.class, "endpointDeactivation"));

        activate("two");

        awaitConsumers("two", 1);
        assertThat(isRunning(ActiveMQResourceAdapter.class, "endpointDeactivation")).isTrue();
        release.complete(null);
        stop.join();
    }

    @Test
    void aConnectionThatOpensAfterTheStopIsClosed() throws Exception {
        CompletableFuture<Void> connecting = new CompletableFuture<>();
        CompletableFuture<Transport> opened = new CompletableFuture<>();
        TransportFactory.registerTransportFactory("slow", new TcpTransportFactory() {
            @Override
            public Transport doConnect(URI location) throws Exception {
                connecting.complete(null);
                Waits.join(release);
                opened.complete(super.doConnect(location));
                return opened.join();
            }
        });
        url = url.replace("tcp:", "slow:");
        activate("late");
        await().until(connecting::isDone);
        Ports.awaitState("late", "STARTED").stop();

        release.complete(null);

        await().until(() -> opened.isDone() && opened.join().isDisposed());
        awaitConsumers("late", 0);
    }

    @Test
    void aDeliveryCommitsIfThePortStopsBeforeTheConnectingWorkHasEnded() throws Exception {
        CompletableFuture<Void> stopping = new CompletableFuture<>();
        CompletableFuture<Transport> opened = new CompletableFuture<>();
        TransportFactory.registerTransportFactory("lingering", new TcpTransportFactory() {
            @Override
            public Transport doConnect(URI location) throws Exception {
                opened.complete(super.doConnect(location));
                return new TransportFilter(opened.join()) {
                    @Override
                    public Object request(Object command) throws IOException {
                        Object answer = next.request(command);
                        if (command instanceof ConsumerInfo consumer && consumer.getDestination().isQueue()) {
                            Waits.join(stopping);
                        }
                        return answer;
                    }
                };
            }
        });
        send("early", List.of("order"));
        url = url.replace("tcp:", "lingering:");
        activate("early");
        await().until(() -> release.getNumberOfDependents() == 1);
        CompletableFuture<Void> stop = CompletableFuture.runAsync(Ports.awaitState("early", "STARTED")::stop);
        await().until(() -> isRunning(ServerSessionPoolImpl.class, "close"));

        stopping.complete(null);
        await().until(() -> opened.join().isDisposed() || blockedIn(ActiveMqInternals.class) == 1);
        release.complete(null);
        stop.join();

        assertThat(Ports.port("early").getCommitted()).isEqualTo(1);
        awaitConsumers("early", 0);
    }

    @Test
    void theLockIsFoundInABuiltAdapterToo() {
        assertThat(ActiveMqInternals.activationLock(new ActiveMQResourceAdapter() {
            private static final long serialVersionUID = 1L;
        })).isPresent();
    }

    /** The worker asks for the work manager just before the adapter adds it to its map. */
    private void holdActivations() {
        server.beforeWorkManager(() -> {
            if (StackWalker.getInstance().walk(frames -> frames.anyMatch(
                    frame -> frame.getClassName().equals(ActiveMQEndpointWorker.class.getName())))) {
                Waits.join(release);
            }
        });
    }

    private void activate(String port) throws ResourceException {
        activate(port, bean, spec -> { });
    }

    private static long blockedIn(Class<?> type) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getState() == Thread.State.BLOCKED && thread.getValue().length > 0
                        && thread.getValue()[0].getClassName().equals(type.getName())).count();
    }

    private static boolean isRunning(Class<?> type, String method) {
        return Thread.getAllStackTraces().values().stream().flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().equals(type.getName()) && frame.getMethodName().equals(method));
    }
}
