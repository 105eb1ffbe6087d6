// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deliveries that do not reach the bean cost no message, although ActiveMQ Classic would acknowledge or count them. */
class ActiveMqDeliveryTest extends ActiveMqFixture {
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });

    @Test
    void aStopWhileTheServerCreatesTheBeanLeavesTheMessage() throws Exception {
        bean.beforeBegin(() -> Waits.join(release));
        activate("port", bean, spec -> { });
        ListenerPortMXBean port = Ports.awaitState("port", "STARTED");
        send("port", List.of("precious"));
        await().until(() -> release.getNumberOfDependents() == 1);
        CompletableFuture<Void> stop = CompletableFuture.runAsync(port::stop);
        await().pollInterval(Duration.ofMillis(1)).until(() -> stop.isDone() || isClosingSessions());

        release.complete(null);

        stop.join();
        awaitConsumers("port", 0);
        assertThat(depth("port")).isEqualTo(1);
        port.start();
        awaitDelivered("precious");
    }

    /** The adapter has closed its sessions, and waits for them before it closes the consumer. */
    private static boolean isClosingSessions() {
        return Thread.getAllStackTraces().values().stream().anyMatch(frames -> frames.length > 2
                && frames[0].getMethodName().startsWith("wait")
                && List.of(frames).stream().anyMatch(frame -> frame.getClassName().endsWith("ServerSessionPoolImpl")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whileTheServerBeginsNoTransactionThePortIsStalledAndTheMessagesWait(boolean silently) throws Exception {
        activate("port", bean, spec -> spec.setMaximumRetries("-1"));
        ListenerPortMXBean port = Ports.awaitState("port", "STARTED");
        send("port", List.of("before"));
        awaitDelivered("before");
        bean.failSilently(silently);
        bean.refuseToBegin(!silently);

        send("port", List.of("one", "two"));

        await().until(() -> port.isStalled() || depth("port") < 2);
        assertThat(depth("port")).isEqualTo(2);
        bean.failSilently(false);
        bean.refuseToBegin(false);
        awaitDelivered("before", "one", "two");
        assertThat(port.getProblem()).isEmpty();
        assertThat(port.getRolledBack()).isZero();
    }

    @Test
    void aLastingStallClosesTheConsumerSoThatItsSessionsHoldNoThreadOfTheServer() throws Exception {
        bean.refuseToBegin(true);
        activate("port", bean, spec -> {
            spec.setMaximumSessions("3");
            spec.setBackoutThreshold("1");
            spec.setDiscardMessage("true");
        });
        ListenerPortMXBean port = Ports.awaitState("port", "STARTED");
        awaitConsumers("port", 1);
        send("port", List.of("one", "two", "three"));

        awaitConsumers("port", 0);
        await().until(port::isStalled);
        bean.refuseToBegin(false);

        await().until(() -> depth("port") == 0);
        assertThat(bean.bodies()).containsExactlyInAnyOrder("one", "two", "three");
        assertThat(port.getProblem()).isEmpty();
    }

    @Test
    void aPrefetchedMessageHasNotFailed() throws Exception {
        bean.refuseToBegin(true);
        activate("port", bean, spec -> {
            spec.setBackoutThreshold("2");
            spec.setDiscardMessage("true");
        });
        ListenerPortMXBean port = Ports.awaitState("port", "STARTED");
        send("port", List.of("one", "two"));
        for (int i = 0; i < 3; i++) {
            await().until(port::isStalled);
            port.stop();
            awaitConsumers("port", 0);
            port.start();
        }

        bean.refuseToBegin(false);

        awaitDelivered("one", "two");
        assertThat(bean.seen()).allMatch(seen -> seen.deliveryCount() > 2, "counted by the broker");
    }

    private void awaitDelivered(String... texts) {
        await().until(() -> depth("port") == 0);
        assertThat(bean.bodies()).containsExactly(texts);
    }
}
