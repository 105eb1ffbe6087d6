// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.DeliveryMode;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueRequestor;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The queue and topic interfaces that JMS 1.0 applications use. */
class DomainInterfacesTest extends OutboundFixture {

    @Test
    void theQueueInterfacesSendAndReceiveInATransaction() throws Exception {
        QueueConnection connection = container.deploy(new BackstopManagedQueueConnectionFactory())
                .createQueueConnection();
        connection.start();
        container.begin();
        QueueSession session = connection.createQueueSession(true, 0);
        Queue queue = session.createQueue("OUT");
        session.createSender(queue).send(session.createTextMessage("low"));
        session.createSender(null).send(queue, session.createTextMessage("high"), DeliveryMode.PERSISTENT, 7, 0);
        container.commit();
        QueueReceiver receiver = session.createReceiver(queue, "JMSPriority = 4");
        assertThat(receiver.getQueue()).isEqualTo(queue);
        assertThat(receiver.receive(60_000).getBody(String.class)).isEqualTo("low");
        session.commit();
        assertThat(drain()).containsExactly("high");
        assertThatThrownBy(session::createTemporaryTopic).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> session.unsubscribe("any")).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void theTopicInterfacesPublishAndSubscribe() throws Exception {
        TopicConnection connection = container.deploy(new BackstopManagedTopicConnectionFactory())
                .createTopicConnection();
        connection.start();
        TopicSession session = connection.createTopicSession(false, Session.AUTO_ACKNOWLEDGE);
        Topic topic = session.createTopic("prices");
        TopicSubscriber all = session.createSubscriber(topic);
        TopicSubscriber others = session.createSubscriber(topic, null, true);
        session.createPublisher(topic).publish(session.createTextMessage("one"));
        assertThat(all.receive(60_000).getBody(String.class)).isEqualTo("one");
        assertThat(others.getNoLocal()).isTrue();
        assertThat(others.receiveNoWait()).isNull();
        assertThatThrownBy(() -> session.createQueue("OUT")).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aQueueRequestorWorksOnThePlainFactory() throws Exception {
        JMSContext service = factory.createContext();
        QueueConnection connection = (QueueConnection) factory.createConnection();
        connection.start();
        QueueSession session = connection.createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
        QueueRequestor requestor = new QueueRequestor(session, session.createQueue("OUT"));
        FutureTask<Message> reply = inBackground(() -> requestor.request(session.createTextMessage("ping")));
        Message request = service.createConsumer(service.createQueue("OUT")).receive(30_000);
        service.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(request.getJMSReplyTo(), "pong");
        assertThat(reply.get(30, TimeUnit.SECONDS).getBody(String.class)).isEqualTo("pong");
        requestor.close();
    }

    @Test
    void definitionsOfDifferentDomainsAreNotEqual() {
        assertThat(new BackstopManagedQueueConnectionFactory()).isEqualTo(new BackstopManagedQueueConnectionFactory())
                .isNotEqualTo(new BackstopManagedTopicConnectionFactory());
        assertThat(new BackstopManagedConnectionFactory()).isNotEqualTo(new BackstopManagedQueueConnectionFactory());
    }
}
