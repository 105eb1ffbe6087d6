// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A delivery that outlasts drainTimeout, and then fails, is not overtaken on a port with one session. */
@Tag("client")
class LateDeliveryTest {
    private final Site site = new Site("DEFINE QLOCAL(Q1)");
    private final CompletableFuture<Void> slow = new CompletableFuture<>();
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
        if (message.getBody(String.class).equals("first") && !message.getJMSRedelivered()) {
            Waits.join(slow);
            transaction.setRollbackOnly();
        }
    });

    @AfterEach
    void close() {
        slow.complete(null);
        site.close();
    }

    @ParameterizedTest
    @CsvSource({"ASF, false", "ASF, true", "NON_ASF, false", "MARKING, true"})
    void theNextConsumerOpensWhenItHasEnded(Consumers consumer, boolean redeployed) throws Exception {
        Consumer<BackstopActivationSpec> values = consumer.with(LateDeliveryTest::impatient);
        ListenerPortMXBean port = stopDuringTheFirstDelivery(values);

        if (redeployed) {
            site.deactivateAll();
            site.activate("port", bean, values);
        } else {
            port.start();
        }
        await().until(() -> isWaiting() || bean.bodies().size() > 1);
        slow.complete(null);

        site.awaitEmpty("Q1");
        assertThat(bean.bodies()).containsExactly("first", "first", "second");
    }

    @Test
    void anOperatorCanStopThePortThatWaits() throws Exception {
        ListenerPortMXBean port = stopDuringTheFirstDelivery(LateDeliveryTest::impatient);
        port.start();
        await().until(LateDeliveryTest::isWaiting);

        port.stop();

        await().until(() -> !port.isStarting());
        assertThat(port.getStoppedBy()).isEqualTo("OPERATOR");
        assertThat(bean.bodies()).containsExactly("first");
    }

    @Test
    void severalSessionsKeepNoOrderAndDoNotWait() throws Exception {
        ListenerPortMXBean port = site.start("port", bean, spec -> {
            impatient(spec);
            spec.setMaximumSessions("2");
        });
        site.send("first");
        await().until(() -> bean.bodies().size() == 1);
        port.stop();
        Ports.awaitState("port", "STOPPED").start();

        site.send("second");

        await().until(() -> port.getCommitted() == 1);
        assertThat(bean.bodies()).containsExactly("first", "second");
    }

    private static boolean isWaiting() {
        return Ports.port("port").getReason().contains("waits for its end");
    }

    private static void impatient(BackstopActivationSpec spec) {
        spec.setDrainTimeout("0");
        spec.setMaximumRetries("5");
    }

    private ListenerPortMXBean stopDuringTheFirstDelivery(Consumer<BackstopActivationSpec> values) throws Exception {
        site.send("first", "second");
        ListenerPortMXBean port = site.start("port", bean, values);
        await().until(() -> bean.bodies().size() == 1);
        port.stop();
        return Ports.awaitState("port", "STOPPED");
    }
}
