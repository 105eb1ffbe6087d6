// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.dlq.move.MessageReference;
import io.github.backstop.port.Activation;
import io.github.backstop.port.Delegate;
import io.github.backstop.port.ListenerPort;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.port.settings.SettingSource;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.port.state.PortState;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.requeue.MoveOutcome;
import io.github.backstop.ra.requeue.Requeue;
import io.github.backstop.ra.requeue.SourceQueue;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mover and operators stay on the consumer's queue manager when the first one of the list comes back. */
@Tag("client")
class MoverQueueManagerTest extends MoverFixture {

    @Test
    void movesAndOperatorActionsFollowTheConsumer() throws Exception {
        int firstPort;
        try (EmbeddedQueueManager first = EmbeddedQueueManager.named("FIRST").start()) {
            firstPort = first.port();
        }
        ListenerPortMXBean port = site.start("list", bean, spec -> {
            spec.setConnectionNameList("127.0.0.1(" + firstPort + "),127.0.0.1(" + site.queueManager().port() + ")");
            spec.setBackoutThreshold("2");
            spec.setMaximumRetries("5");
        });
        try (EmbeddedQueueManager first = EmbeddedQueueManager.named("FIRST").mqsc(QUEUES).port(firstPort).start()) {
            site.send("bad", "good");

            await().until(() -> port.getMoved() == 1 && port.getCommitted() == 1);

            assertThat(site.bodies("BOQ")).containsExactly("bad");
            assertThat(first.queue("BOQ").depth()).isZero();
            port.handleMessage("delete", "BACKOUT", port.getLastFailedMessageId(), "alice");
            assertThat(site.depth("BOQ")).isZero();
        }
    }

    @Test
    void thePortIsStoppedIfTheMoverNeverFindsTheMessage() throws Exception {
        AtomicReference<Activation> activation = new AtomicReference<>();
        Delegate idle = new Delegate() {
            @Override
            public void activate(Activation started) {
                activation.set(started);
            }

            @Override
            public void deactivate() {
                // the test plays the consumer
            }
        };
        ListenerPort port = ListenerPort.builder(new PortIdentity("port", "bean", "Q1"), idle)
                .settings(() -> PortSettings.builder().set("backoutThreshold", "1", SettingSource.ADMIN_OBJECT).build())
                .work(task -> new Thread(task).start()).scheduler((delay, task) -> () -> { }).build();
        port.open();
        await().until(() -> port.state().kind() == PortState.Kind.STARTED);
        put("Q1", Original.text("healthy, with the same id"));

        try (Requeue requeue = Requeue.of(activation.get(),
                new MqConnections(ConnectionSettings.of(site.adapter(), null)),
                "port", "bean", new SourceQueue("port", "", "Q1"), true)) {
            assertThat(IntStream.rangeClosed(1, 10).mapToObj(count ->
                    requeue.moveHeldBack(new MessageReference("", "Q1", ID, "", count, Map.of()))))
                    .endsWith(MoveOutcome.NOT_THERE, MoveOutcome.FAILED);
        }

        await().until(() -> port.state().kind() == PortState.Kind.STOPPED);
        assertThat(port.state()).asString().contains("CONSUMER_FAILED", "never found on queue Q1");
        port.close();
        assertThat(site.backoutCounts("Q1")).containsExactly(0);
    }
}
