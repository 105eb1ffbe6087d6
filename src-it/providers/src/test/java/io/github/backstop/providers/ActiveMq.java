// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import io.github.backstop.ra.BackstopActivationSpec;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.ra.ActiveMQResourceAdapter;

/** ActiveMQ Classic with its scheduler, in memory. */
final class ActiveMq implements Broker {
    private final BrokerService broker = new BrokerService();
    private final String url;
    private final int stompPort;
    private final int amqpPort;

    ActiveMq(Path directory) throws Exception {
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        broker.setSchedulerSupport(true);
        broker.setDataDirectoryFile(directory.toFile());
        url = "tcp://127.0.0.1:" + listen("tcp://127.0.0.1:0");
        stompPort = listen("stomp://127.0.0.1:0");
        amqpPort = listen("amqp://127.0.0.1:0?transport.transformer=jms");
        broker.start();
    }

    private int listen(String address) throws Exception {
        return broker.addConnector(address).getConnectUri().getPort();
    }

    @Override
    public ConnectionFactory factory() {
        return new ActiveMQConnectionFactory(url);
    }

    @Override
    public ConnectionFactory factoryWithoutPrefetch() {
        return new ActiveMQConnectionFactory(url
                + "?jms.prefetchPolicy.all=0&jms.redeliveryPolicy.initialRedeliveryDelay=0");
    }

    @Override
    public XAConnectionFactory xaFactory() {
        return new ActiveMQXAConnectionFactory(url);
    }

    @Override
    public void wrap(BackstopActivationSpec spec) {
        spec.setDelegateClass(ActiveMQResourceAdapter.class.getName());
        spec.setDelegateProperties("serverUrl=" + url);
        spec.setDelegateActivationProperties("maximumRedeliveries=-1;initialRedeliveryDelay=0");
    }

    @Override
    public int stompPort() {
        return stompPort;
    }

    @Override
    public int amqpPort() {
        return amqpPort;
    }

    @Override
    public List<Sample> ownSamples() {
        return List.of(
                Sample.text("scheduled", message -> message.setLongProperty("AMQ_SCHEDULED_DELAY", 1)),
                // The scheduler passes this one, as a broker without a scheduler passes all.
                Sample.text("still-scheduled", message -> {
                    message.setStringProperty("scheduledJobId", "done");
                    message.setLongProperty("AMQ_SCHEDULED_DELAY", 3_600_000);
                }).settingAside("AMQ_SCHEDULED_DELAY"),
                Sample.text("free-names", message -> message.setStringProperty("X-Request-Id", "r-77")),
                Sample.text("binary-property", message -> {
                    try {
                        ((ActiveMQMessage) message).setProperty("signature", new byte[] {1, -2});
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                }),
                compressed(Sample.bytes("compressed", new byte[300_000])),
                compressed(Sample.object("compressed-object", "an order")));
    }

    private Sample compressed(Sample sample) {
        return sample.through(() -> new ActiveMQConnectionFactory(url + "?jms.useCompression=true"));
    }

    @Override
    public long depth(String queue) throws Exception {
        return broker.getDestination(new ActiveMQQueue(queue)).getDestinationStatistics().getMessages().getCount();
    }

    @Override
    public void stop() throws Exception {
        broker.stop();
    }
}
