// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Outside the server's transactions, a message stays until its receiver acknowledges it. */
class ClientAcknowledgeTest extends OutboundFixture {

    private Session open() throws JMSException {
        Connection connection = factory.createConnection();
        connection.start();
        return connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
    }

    private static MessageConsumer consumer(Session session) throws JMSException {
        return session.createConsumer(session.createQueue("OUT"));
    }

    @ParameterizedTest
    @ValueSource(ints = {DeliveryMode.PERSISTENT, DeliveryMode.NON_PERSISTENT})
    void recoverAndCloseReturnWhatIsNotAcknowledged(int persistence) throws Exception {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().setDeliveryMode(persistence).send(context.createQueue("OUT"), "first")
                    .send(context.createQueue("OUT"), "second");
        }
        try (Session session = open()) {
            assertThat(session.getAcknowledgeMode()).isEqualTo(Session.CLIENT_ACKNOWLEDGE);
            MessageConsumer consumer = consumer(session);
            assertThat(consumer.receiveNoWait().getBody(String.class)).isEqualTo("first");
            session.recover();
            Message again = consumer.receiveNoWait();
            assertThat(again.getBody(String.class)).isEqualTo("first");
            assertThat(again.getJMSRedelivered()).isTrue();
            again.acknowledge();
            assertThat(consumer.receiveNoWait().getBody(String.class)).isEqualTo("second");
            send(session, "sent at once");
        }

        assertThat(drain()).containsExactly("second", "sent at once");
        container.evictIdle();
        await().until(() -> wire.connections() == 0);
    }

    @ParameterizedTest
    @EnumSource(TestContainer.OpenHandle.class)
    void aTransactionMayComeBetweenTheReceiveAndItsAcknowledgement(TestContainer.OpenHandle server) throws Exception {
        container.openHandle = server;
        send("order");
        try (Session session = open()) {
            Message order = consumer(session).receiveNoWait();
            container.begin();
            send(session, "invoice");
            container.commit();
            container.evictIdle();
            assertThat(queueManager.queue("OUT").depth()).isEqualTo(2);

            order.acknowledge();
        }
        assertThat(drain()).containsExactly("invoice");
    }

    @Test
    void aLateAcknowledgementFailsAndLeavesTheNextUsersMessage() throws Exception {
        send("order");
        Message late;
        try (Session session = open()) {
            late = consumer(session).receiveNoWait();
        }
        try (Session next = open()) {
            assertThat(consumer(next).receiveNoWait()).isNotNull();
            assertThatThrownBy(late::acknowledge).isInstanceOf(JMSException.class);
        }
        assertThat(drain()).containsExactly("order");
    }

    @Test
    void afterABreakTheAcknowledgementFailsAndTheMessageComesAgain() {
        send("order");
        try (JMSContext context = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            var consumer = context.createConsumer(context.createQueue("OUT"));
            assertThat(consumer.receiveBodyNoWait(String.class)).isEqualTo("order");
            wire.cut();
            await().until(() -> container.errorEvents.get() > 0);

            assertThatThrownBy(context::acknowledge).isInstanceOf(JMSRuntimeException.class);
            assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo("order");
            context.acknowledge();
        }
        assertThat(drain()).isEmpty();
    }

    @Test
    void aGlobalTransactionAcknowledgesByItself() throws Exception {
        send("order");
        container.begin();
        try (Session session = open()) {
            assertThat(consumer(session).receiveNoWait()).isNotNull();
        }
        container.commit();

        assertThat(drain()).isEmpty();
    }

    @Test
    void aSessionThatIsNeverClosedKeepsNeitherItsMessageNorItsConnection() throws Exception {
        send("order");
        assertThat(consumer(open()).receiveNoWait()).isNotNull();
        container.destroy(container.last());

        await().until(() -> {
            System.gc();
            return wire.connections() == 0;
        });
        await().until(() -> queueManager.queue("OUT").browse().get(0).available());
    }
}
