// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestServer;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.broker.TransportConnector;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.ra.ActiveMQResourceAdapter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** An ActiveMQ Classic broker, and ports that wrap its adapter. Each port reads the queue of its own name. */
abstract class ActiveMqFixture {
    final TestServer server = new TestServer();
    /** What a test holds up waits for this. */
    final CompletableFuture<Void> release = new CompletableFuture<>();
    String url;
    private final BrokerService broker = new BrokerService();
    private final BackstopResourceAdapter adapter = new BackstopResourceAdapter();

    @BeforeEach
    void start() throws Exception {
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        TransportConnector connector = broker.addConnector("tcp://127.0.0.1:0");
        broker.start();
        url = "tcp://127.0.0.1:" + connector.getConnectUri().getPort();
        adapter.start(server);
    }

    @AfterEach
    void stop() throws Exception {
        release.complete(null);
        adapter.stop();
        broker.stop();
        server.close();
    }

    /** Returns what deactivates the bean. */
    Runnable activate(String port, TestBean bean, Consumer<BackstopActivationSpec> values) throws ResourceException {
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.setResourceAdapter(adapter);
        spec.setListenerPort(port);
        spec.setDelegateClass(ActiveMQResourceAdapter.class.getName());
        spec.setDelegateProperties("serverUrl=" + url);
        spec.setDestination(port);
        spec.setDestinationType("jakarta.jms.Queue");
        values.accept(spec);
        adapter.endpointActivation(bean, spec);
        return () -> adapter.endpointDeactivation(bean, spec);
    }

    void keepStateIn(Path directory) {
        adapter.setStateDirectory(directory.toString());
    }

    void send(String queue, List<String> texts) throws JMSException {
        send(new ActiveMQQueue(queue), texts);
    }

    void send(Destination destination, List<String> texts) throws JMSException {
        try (Connection connection = new ActiveMQConnectionFactory(url).createConnection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = session.createProducer(destination);
            for (String text : texts) {
                producer.send(session.createTextMessage(text));
            }
        }
    }

    long depth(String queue) throws Exception {
        return broker.getDestination(new ActiveMQQueue(queue)).getDestinationStatistics().getMessages().getCount();
    }

    int consumers(String queue) throws Exception {
        return broker.getDestination(new ActiveMQQueue(queue)).getConsumers().size();
    }

    void awaitConsumers(String queue, int count) {
        await().untilAsserted(() -> assertThat(consumers(queue)).as("consumers of " + queue).isEqualTo(count));
    }
}
