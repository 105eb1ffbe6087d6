// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.SessionAwareMessageListener;

/** A listener with CLIENT_ACKNOWLEDGE that also receives and sends on its session, and then throws. */
class AcknowledgementTest {

    @Test
    void aSendDoesNotCommitAFurtherMessageThatWasNotAcknowledged() throws JMSException {
        assertLosesNothing(true, "acknowledge receive send", 1, 1);
    }

    @Tag("spring")
    @ParameterizedTest
    @CsvSource({"acknowledge send, 1, 1", "acknowledge send receive, 1, 1", "acknowledge receive send, 1, 1",
        "receive acknowledge send, 1, 0", "send acknowledge send receive send send, 4, 1",
        "acknowledge send recover, 1, 1", "acknowledge receive send confirm send, 2, 0"})
    void aListenerWithAConsumerLosesNothingByFailing(String steps, int sent, int left) throws JMSException {
        assertLosesNothing(false, steps, sent, left);
        assertLosesNothing(true, steps, sent, left);
    }

    /** A delivery that holds a further message sends through a new connection of its own factory. */
    @Test
    void aProducerKeptFromAnotherFactorysListenerSendsToItsOwnQueueManager() throws JMSException {
        try (Site first = Site.with("ORDERS"); Site second = Site.with("ORDERS");
                Connection toFirst = Site.factory(first.queueManager.port()).createConnection()) {
            Session ofFirst = toFirst.createSession(Session.SESSION_TRANSACTED);
            MessageProducer kept;
            try (Acknowledgement earlier = Acknowledgement.begin(ofFirst, Site.factory(first.queueManager.port()))) {
                kept = earlier.watch(ofFirst).createProducer(ofFirst.createQueue("ORDERS.OUT"));
            }
            second.send("ORDERS", "delivered", "fetched");

            ConnectionFactory other = Site.factory(second.queueManager.port());
            try (Connection toSecond = other.createConnection();
                    Session ofSecond = toSecond.createSession(Session.SESSION_TRANSACTED);
                    Acknowledgement delivery = Acknowledgement.begin(ofSecond, other)) {
                toSecond.start();
                MessageConsumer consumer = delivery.watch(ofSecond).createConsumer(ofSecond.createQueue("ORDERS"));
                consumer.receive().acknowledge();
                consumer.receive();
                kept.send(ofFirst.createTextMessage("reply"));
            }
            ofFirst.commit();

            assertThat(second.depth("ORDERS.OUT")).isZero();
            assertThat(first.onceEmpty("ORDERS", "ORDERS.OUT")).containsExactly("reply");
        }
    }

    private static void assertLosesNothing(boolean ports, String steps, int sent, int left) throws JMSException {
        try (Site site = Site.with("ORDERS")) {
            run(site, ports, steps);

            assertThat(site.onceEmpty("ORDERS", "ORDERS.OUT"))
                    .isEqualTo(IntStream.range(0, sent).mapToObj(String::valueOf).toList());
            assertThat(site.onceEmpty("ORDERS", "ORDERS.BOQ")).hasSize(left);
            assertThat(new JmsTemplate(Site.factory(site.queueManager.port())).receive("ORDERS.OUT").getJMSPriority())
                    .isEqualTo(7);
            assertThat(site.logged("BSTP4310W")).isEmpty();
        }
    }

    private static void run(Site site, boolean ports, String steps) {
        site.start(new CachingConnectionFactory(Site.factory(site.queueManager.port())),
                Map.of("backstop.enabled", String.valueOf(ports), "backstop.conservative", "false"),
                ContainerCallsTest.Acknowledging.class);
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        site.container("orders").setErrorHandler(failure::complete);
        site.container("orders").setMessageListener((SessionAwareMessageListener<Message>) (message, session) -> {
            try (MessageConsumer consumer = session.createConsumer(session.createQueue("ORDERS.BOQ"));
                    MessageProducer producer = session.createProducer(session.createQueue("ORDERS.OUT"))) {
                producer.setPriority(7);
                Message fetched = null;
                int number = 0;
                for (String step : steps.split(" ")) {
                    switch (step) {
                        case "acknowledge" -> message.acknowledge();
                        case "receive" -> fetched = consumer.receive(60_000);
                        case "confirm" -> fetched.acknowledge();
                        case "recover" -> session.recover();
                        default -> producer.send(session.createTextMessage(String.valueOf(number++)));
                    }
                }
            }
            throw new IllegalStateException("malformed");
        });
        site.send("ORDERS.BOQ", "fetched");
        site.send("ORDERS", "1");

        assertThat(failure.join()).hasMessage("malformed");
    }
}
