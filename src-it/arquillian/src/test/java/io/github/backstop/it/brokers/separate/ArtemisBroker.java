// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it.brokers.separate;

import io.github.backstop.it.brokers.FaultyBroker;
import io.github.backstop.it.brokers.JmsQueues;
import io.github.backstop.testing.FreePorts;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.activemq.artemis.api.core.ActiveMQAddressFullException;
import org.apache.activemq.artemis.api.core.ActiveMQSecurityException;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.postoffice.QueueBinding;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerPlugin;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.core.transaction.Transaction;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** Artemis, in memory. */
public final class ArtemisBroker implements FaultyBroker {

    private final Set<String> full = ConcurrentHashMap.newKeySet();
    private final Set<String> unbrowsable = ConcurrentHashMap.newKeySet();
    private final Map<String, String> sourcesToDrop = new ConcurrentHashMap<>();
    private final EmbeddedActiveMQ server;
    private final int port;
    private final JmsQueues queues;

    public ArtemisBroker() throws Exception {
        port = FreePorts.one();
        Configuration configuration = new ConfigurationImpl().setPersistenceEnabled(false).setSecurityEnabled(false)
                .setJMXManagementEnabled(false).setMaxDiskUsage(-1)
                .addAcceptorConfiguration("tcp", "tcp://127.0.0.1:" + port + "?protocols=CORE");
        configuration.addAddressSetting("#", new AddressSettings().setAutoCreateQueues(true)
                .setAutoCreateAddresses(true).setAutoDeleteQueues(false).setAutoDeleteAddresses(false)
                .setMaxDeliveryAttempts(-1).setRedeliveryDelay(0));
        configuration.addAddressSetting("LIMITED", new AddressSettings().setMaxDeliveryAttempts(3));
        configuration.addAddressSetting("PROVIDERS", new AddressSettings().setMaxDeliveryAttempts(3)
                .setDeadLetterAddress(SimpleString.of("PROVIDERS.DLA")));
        configuration.addQueueConfiguration(QueueConfiguration.of("PROVIDERS.DLA").setRoutingType(RoutingType.ANYCAST));
        configuration.registerBrokerPlugin(new ActiveMQServerPlugin() {
            @Override
            public void beforeSend(ServerSession session, Transaction transaction, Message message, boolean direct,
                                   boolean noAutoCreateQueue) throws ActiveMQAddressFullException {
                if (full.contains(message.getAddress())) {
                    throw new ActiveMQAddressFullException(message.getAddress() + " is full");
                }
                String source = sourcesToDrop.remove(message.getAddress());
                if (source != null) {
                    dropConsumers(source);
                }
            }

            @Override
            public void beforeCreateConsumer(long id, QueueBinding binding, SimpleString filter, boolean browseOnly,
                                             boolean largeMessages) throws ActiveMQSecurityException {
                if (browseOnly && unbrowsable.contains(binding.getAddress().toString())) {
                    throw new ActiveMQSecurityException("not authorized to browse " + binding.getAddress());
                }
            }
        });
        server = new EmbeddedActiveMQ().setConfiguration(configuration);
        server.start();
        queues = new JmsQueues(new ActiveMQConnectionFactory("tcp://127.0.0.1:" + port));
    }

    private void dropConsumers(String address) {
        server.getActiveMQServer().getActiveMQServerControl().closeConsumerConnectionsForAddress(address);
    }

    // Artemis does not tell which port it took
    @Override
    public int port() {
        return port;
    }

    @Override
    public JmsQueues queues() {
        return queues;
    }

    /** Artemis's browser creates a missing queue, and fails with AMQ229019 if another client has just done so. */
    @Override
    public void define(String queue) {
        queues.browse(queue);
    }

    @Override
    public void fill(String queue) {
        full.add(queue);
    }

    @Override
    public void makeRoom(String queue) {
        full.remove(queue);
    }

    @Override
    public void dropConsumersAtNextSend(String source, String target) {
        sourcesToDrop.put(target, source);
    }

    @Override
    public void denyBrowsing(String queue, boolean denied) {
        if (denied) {
            unbrowsable.add(queue);
        } else {
            unbrowsable.remove(queue);
        }
    }

    @Override
    public void close() {
        try {
            server.stop();
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }
}
