// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.connector.move.MessageReference;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.port.state.PortState;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.requeue.MoveOutcome;
import io.github.backstop.ra.requeue.Requeue;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestXid;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.testing.FreePorts;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import jakarta.resource.spi.ActivationSpec;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The mover, operators and recovery stay on the consumer's queue manager when the first one of the list comes back. */
@Tag("client")
class MoverQueueManagerTest extends MoverFixture {

    @Test
    void movesAndOperatorActionsFollowTheConsumer() throws Exception {
        int firstPort = FreePorts.one();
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recoveryFinishesABranchOnTheSecondQueueManager(boolean firstIsBackBeforeTheScan) throws Exception {
        int firstPort = FreePorts.one();
        site.send("in doubt");
        try (XAConnection connection = new MqConnections(ConnectionSettings.of(site.adapter(), null)).xaConnection()) {
            connection.start();
            XASession session = connection.createXASession();
            Xid xid = TestXid.next();
            session.getXAResource().start(xid, XAResource.TMNOFLAGS);
            assertThat(session.createConsumer(session.createQueue("Q1")).receiveNoWait()).isNotNull();
            session.getXAResource().end(xid, XAResource.TMSUCCESS);
            session.getXAResource().prepare(xid);
        }
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.setDestination("Q1");
        spec.setConnectionNameList("127.0.0.1(" + firstPort + "),127.0.0.1(" + site.queueManager().port() + ")");
        XAResource recovery = site.adapter().getXAResources(new ActivationSpec[] {spec})[0];
        Xid[] early = firstIsBackBeforeTheScan ? null : recovery.recover(XAResource.TMSTARTRSCAN);
        AdapterLog log = new AdapterLog();

        try (EmbeddedQueueManager first = EmbeddedQueueManager.named("FIRST").port(firstPort).start()) {
            Xid[] found = firstIsBackBeforeTheScan ? recovery.recover(XAResource.TMSTARTRSCAN) : early;
            assertThat(found).hasSize(1);
            recovery.commit(found[0], false);

            assertThat(site.depth("Q1")).isZero();
            assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).isEmpty();
            assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0444W")).singleElement().asString()
                    .contains(String.valueOf(first.port()), "FIRST, QM1");
        } finally {
            log.close();
        }
    }

    @Test
    @Tag("slow")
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
