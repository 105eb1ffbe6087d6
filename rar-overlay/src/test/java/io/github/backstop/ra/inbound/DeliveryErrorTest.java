// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.overlay.GatedEndpointFactory;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.support.AdapterTime;
import io.github.backstop.runtime.ListenerPort;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A server may swallow what a Work throws, so the port must report an Error itself. */
class DeliveryErrorTest {
    enum Step { GET, FINISH, REPLACE_SESSION }

    private ListenerPort port;

    @ParameterizedTest
    @EnumSource
    void anErrorStopsThePortWithItsCauseAndClosesTheConnection(Step step) throws Exception {
        try (Site site = new Site("DEFINE QLOCAL(Q1)")) {
            MqConnections connections = new MqConnections(ConnectionSettings.of(site.adapter(), null));
            PortQueue queue = new PortQueue("Q1", MqConnections.queue("Q1"), new SourceQueue("error", "QM1", "Q1"));
            MessageSource source = new MessageSource("error", "bean", connections, queue, null, false,
                    Duration.ofMinutes(1), site.server(), new Succession(AdapterTime.SYSTEM));
            FailingConsumer consumer = new FailingConsumer(step);
            GatedEndpointFactory factory = new GatedEndpointFactory(
                    TestBean.transacted("bean", (message, transaction) -> { }), () -> port);
            port = ListenerPort.builder(new PortIdentity("error", "app", "Q1"),
                            new InboundEngine(source, factory, settings -> consumer))
                    .settings(() -> PortSettings.builder().build()).work(Runnable::run)
                    .time(AdapterTime.SYSTEM).scheduler((delay, task) -> () -> { }).build();
            try {
                port.open().join();
                DeliveryLoop loop = consumer.loop;

                loop.dispatch(loop.takeSession(), consumer);

                await().untilAsserted(() -> {
                    assertThat(port.state().toString()).containsIgnoringCase("stopped")
                            .contains("NoSuchMethodError: " + step);
                    assertThatThrownBy(() -> loop.connection().getClientID()).isInstanceOf(JMSException.class);
                });
            } finally {
                port.close();
            }
        }
    }

    private static final class FailingConsumer implements ConsumerType, Fetch {
        private final Step failing;
        private volatile DeliveryLoop loop;
        private volatile boolean fetched;

        FailingConsumer(Step failing) {
            this.failing = failing;
        }

        private void reach(Step step) {
            if (fetched && step == failing) {
                throw new NoSuchMethodError(step.name());
            }
        }

        @Override
        public String name() {
            return "failing";
        }

        @Override
        public boolean loadsSessions() {
            return true;
        }

        @Override
        public List<Finder> finders(DeliveryLoop opened, QueueAccess access) {
            loop = opened;
            return List.of();
        }

        @Override
        public void prepare(PooledSession session) {
            reach(Step.REPLACE_SESSION);
        }

        @Override
        public void run(PooledSession session, Bean bean) throws JMSException {
            fetched = true;
            reach(Step.GET);
            throw new JMSException("the message is gone, which only replaces the session", "JMSCC0108");
        }

        @Override
        public void finished() {
            reach(Step.FINISH);
        }
    }
}
