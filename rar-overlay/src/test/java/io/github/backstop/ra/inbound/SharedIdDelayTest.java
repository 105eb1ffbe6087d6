// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.consumer.MarkingConsumer;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.overlay.GatedEndpointFactory;
import io.github.backstop.ra.requeue.SourceQueue;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.support.AdapterTime;
import io.github.backstop.runtime.ListenerPort;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two messages with one MsgId and one backout count each wait for their own time. The test sets the clock. */
@Tag("client")
class SharedIdDelayTest extends MoverFixture {

    private final AtomicLong now = new AtomicLong();
    private final TestBean failingOnce = TestBean.transacted("bean", (message, transaction) -> {
        if (message.getBody(String.class).startsWith("bad") && !message.getJMSRedelivered()) {
            transaction.setRollbackOnly();
        }
    });
    private ListenerPort port;
    private int markers;

    @AfterEach
    void closePort() {
        port.close();
    }

    private void start(String selector) throws JMSException {
        MessageSource source = new MessageSource("twins", "bean",
                new MqConnections(ConnectionSettings.of(site.adapter(), null)),
                PortQueue.named("Q1", new SourceQueue("twins", "QM1", "Q1")), selector, false, Duration.ofMinutes(1),
                site.server(), new Succession(AdapterTime.SYSTEM));
        ConsumerType consumer = new MarkingConsumer(Optional::empty, true, now::get);
        port = ListenerPort.builder(new PortIdentity("twins", "app", "Q1"),
                        new InboundEngine(source, new GatedEndpointFactory(failingOnce, () -> port), any -> consumer))
                .settings(() -> PortSettings.builder().set("maximumRetries", "-1", SettingSource.ACTIVATION_SPEC)
                        .set("redeliveryDelay", "1000", SettingSource.ACTIVATION_SPEC).build())
                .work(Runnable::run).time(AdapterTime.SYSTEM).scheduler((delay, task) -> () -> { }).build();
        port.open().join();
    }

    /** The finder looks at what is due, and at the head of the queue, before it gets to a new message. */
    private List<String> deliveredSoFar() throws JMSException {
        for (int i = 0; i < 2; i++) {
            String marker = "marker " + markers++;
            site.send(marker);
            await().until(() -> failingOnce.bodies().contains(marker));
        }
        return failingOnce.bodies().stream().filter(body -> body.startsWith("bad")).toList();
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "absent IS NULL")
    void aLaterFailureAtTheHeadOfTheQueueIsNotDeliveredEarly(String selector) throws Exception {
        start(selector);
        put("Q1", Original.text("bad first"));
        assertThat(deliveredSoFar()).containsExactly("bad first");
        now.set(600);
        put("Q1", Original.text("bad urgent").with(fields -> fields.priority = 7));
        assertThat(deliveredSoFar()).containsExactly("bad first", "bad urgent");

        now.set(1100);
        assertThat(deliveredSoFar()).containsOnlyOnce("bad urgent");

        now.set(1700);
        site.awaitEmpty("Q1");
        assertThat(deliveredSoFar()).containsExactly("bad first", "bad urgent", "bad urgent", "bad first");
    }
}
