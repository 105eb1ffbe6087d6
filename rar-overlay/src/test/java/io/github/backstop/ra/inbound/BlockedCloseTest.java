// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.Waits;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sessions that cannot close hold up neither a stop nor an undeployment. */
@Tag("adapter")
class BlockedCloseTest {
    private final Site site = new Site("DEFINE QLOCAL(Q1)");
    private final Wire wire = new Wire(site.queueManager().port());
    private final Semaphore mayEnd = new Semaphore(0);

    @AfterEach
    void close() {
        mayEnd.release(3);
        wire.close();
        site.close();
    }

    private ListenerPortMXBean startThreeDeliveries(Consumers consumer, int ending) throws Exception {
        site.adapter().setPort(String.valueOf(wire.port()));
        TestBean bean = TestBean.transacted("bean",
                (message, transaction) -> Waits.holdUninterruptibly(mayEnd::tryAcquire));
        ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> {
            spec.setMaximumSessions("3");
            spec.setDrainTimeout("1");
        }));
        site.send("1", "2", "3");
        await().until(() -> mayEnd.getQueueLength() == 3);
        mayEnd.release(ending);
        await().until(() -> port.getCommitted() == ending);
        return port;
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void aPortStopsBesideAHungBeanWhoseDeliveryStillCommits(Consumers consumer) throws Exception {
        ListenerPortMXBean port = startThreeDeliveries(consumer, 2);

        port.stop();

        Ports.awaitState("port", "STOPPED");
        assertThat(mayEnd.getQueueLength()).isOne();
        mayEnd.release();
        await().until(() -> port.getCommitted() == 3 && site.queue("Q1").isSettledAt(0));
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    void aPortStopsAndIsUndeployedOnASilentNetwork(Consumers consumer) throws Exception {
        ListenerPortMXBean port = startThreeDeliveries(consumer, 3);
        wire.silent(true);

        port.stop();

        Ports.awaitState("port", "STOPPED");
        site.deactivateAll();
        assertThat(wire.connections()).as("sockets that still wait for an answer").isPositive();
    }
}
