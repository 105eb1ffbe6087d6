// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicSubscriber;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Synchronous receives and subscriptions. */
class ReceivingTest extends OutboundFixture {

    @Test
    void receiveBodyOfTheWrongClassKeepsTheMessage() {
        send("one");
        send("two");
        try (JMSContext context = factory.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("OUT"));
            assertThatThrownBy(() -> consumer.receiveBody(Map.class)).isInstanceOf(MessageFormatRuntimeException.class);
            assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo("one");
            assertThatThrownBy(() -> consumer.receiveBodyNoWait(byte[].class))
                    .isInstanceOf(MessageFormatRuntimeException.class);
        }
        assertThat(drain()).containsExactly("two");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailedReceiveBodyIsNotARedelivery(boolean topic) throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(BACKOUT)\nALTER QLOCAL(OUT) BOTHRESH(1) BOQNAME(BACKOUT)");
        try (JMSContext context = factory.createContext()) {
            Destination destination = topic ? context.createTopic("prices") : context.createQueue("OUT");
            JMSConsumer consumer = context.createConsumer(destination);
            context.createProducer().send(destination, "one").send(destination, "two");
            failToConvert(consumer);
            failToConvert(consumer);

            Message message = consumer.receive(60_000);
            assertThat(message.getBody(String.class)).isEqualTo("one");
            assertThat(message.getJMSRedelivered()).isFalse();
            assertThat(message.getIntProperty("JMSXDeliveryCount")).isOne();
            assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo("two");
        }
        assertThat(drain()).isEmpty();
        assertThat(queueManager.queue("BACKOUT").depth()).isZero();
    }

    @Test
    void anUnconvertedMessageReturnsToTheQueueWhenItsConsumerCloses() {
        send("one");
        try (JMSContext context = factory.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("OUT"));
            failToConvert(consumer);
            consumer.close();
            assertThat(drain()).containsExactly("one");
        }
    }

    @Test
    void anotherConsumerDoesNotCommitAnUnconvertedMessage() {
        queueManager.mqsc("DEFINE QLOCAL(OTHER)");
        send("one");
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("OTHER"), "other");
            JMSConsumer consumer = context.createConsumer(context.createQueue("OUT"));
            failToConvert(consumer);
            assertThat(context.createConsumer(context.createQueue("OTHER")).receive(60_000)).isNotNull();
            assertThat(drain()).containsExactly("one");
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }

    @Test
    void anUnconvertedMessageIsReceivedInTheNextTransaction() throws Exception {
        send("one");
        try (JMSContext context = factory.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("OUT"));
            failToConvert(consumer);
            container.begin();
            assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo("one");
            container.rollback();
        }
        assertThat(drain()).containsExactly("one");
    }

    private static void failToConvert(JMSConsumer consumer) {
        assertThatThrownBy(() -> consumer.receiveBody(Map.class, 60_000))
                .isInstanceOf(MessageFormatRuntimeException.class);
    }

    @Test
    void receiveBodyKeepsAMessageWithoutABody() {
        JMSContext context = factory.createContext();
        Topic topic = context.createTopic("prices");
        JMSConsumer consumer = context.createConsumer(topic);
        context.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(topic, context.createMessage());
        assertThatThrownBy(() -> consumer.receiveBody(String.class, 60_000))
                .isInstanceOf(MessageFormatRuntimeException.class);
        assertThat(consumer.receive(60_000)).isNotNull();
    }

    @Test
    void inATransactionAFailedReceiveBodyCountsAsReceived() throws Exception {
        send("one");
        container.begin();
        try (JMSContext context = factory.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("OUT"));
            assertThatThrownBy(() -> consumer.receiveBody(Map.class)).isInstanceOf(MessageFormatRuntimeException.class);
            assertThat(consumer.receiveNoWait()).isNull();
            assertThatThrownBy(context::recover).isInstanceOf(IllegalStateRuntimeException.class);
        }
        container.rollback();
        assertThat(drain()).containsExactly("one");
    }

    @Test
    void anApplicationsContextAllowsAutoStartAcknowledgeAndRecover() {
        send("one");
        JMSContext context = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE);
        context.setAutoStart(false);
        JMSConsumer consumer = context.createConsumer(context.createQueue("OUT"));
        assertThat(consumer.receive(20)).isNull();
        context.start();
        assertThat(consumer.receive(60_000)).isNotNull();
        context.recover();
        assertThat(consumer.receive(60_000)).isNotNull();
        context.acknowledge();
        assertThat(context.getSessionMode()).isEqualTo(JMSContext.CLIENT_ACKNOWLEDGE);
        assertThat(drain()).isEmpty();
    }

    @Test
    void aNonDurableSubscriptionRefusesToMoveAndMissesNothing() throws Exception {
        JMSContext context = factory.createContext();
        Topic topic = context.createTopic("prices");
        JMSConsumer consumer = context.createConsumer(topic);
        context.createProducer().send(topic, "one");
        container.begin();
        assertThatThrownBy(consumer::receiveNoWait).isInstanceOf(IllegalStateRuntimeException.class)
                .hasMessageContaining("durable");
        container.rollback();
        assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo("one");
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void aDurableSubscriberGetsEachPublicationOnceAcrossTransactions() throws Exception {
        managed.setClientId("shop");
        Connection connection = factory.createConnection();
        connection.start();
        Session session = connection.createSession();
        Topic topic = session.createTopic("prices");
        TopicSubscriber subscriber = session.createDurableSubscriber(topic, "all");
        factory.createContext().createProducer().send(topic, "one").send(topic, "two");
        container.begin();
        assertThat(subscriber.receive(60_000).getBody(String.class)).isEqualTo("one");
        container.commit();
        assertThat(subscriber.receive(60_000).getBody(String.class)).isEqualTo("two");
        assertThat(subscriber.receiveNoWait()).isNull();
        subscriber.close();
        session.unsubscribe("all");
    }

    @Test
    void closingTheConnectionEndsABlockedReceive() throws Exception {
        JMSContext context = factory.createContext();
        JMSConsumer consumer = context.createConsumer(context.createQueue("OUT"));
        AtomicReference<Thread> receiver = new AtomicReference<>();
        FutureTask<Message> received = inBackground(() -> {
            receiver.set(Thread.currentThread());
            return consumer.receive();
        });
        await().until(() -> receiver.get() != null && receiver.get().getState().name().endsWith("WAITING"));
        context.close();
        assertThat(received.get(30, TimeUnit.SECONDS)).isNull();
    }
}
