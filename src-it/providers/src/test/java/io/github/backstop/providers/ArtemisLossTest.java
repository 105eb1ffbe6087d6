// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import jakarta.jms.JMSContext;
import java.util.List;
import org.apache.activemq.artemis.api.core.ActiveMQAddressFullException;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerMessagePlugin;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.core.transaction.Transaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ways in which Artemis drops a message without telling its client. */
@Tag("slow")
class ArtemisLossTest extends ArtemisSite {
    @Test
    void messagesWithOneDuplicateIdShareABackoutQueueAndAreResent() throws Exception {
        Sample order = Sample.text("order", message -> message.setStringProperty("_AMQ_DUPL_ID", "order-4711"));
        List<String> queues = List.of("BILLING", "SHIPPING");
        for (String queue : queues) {
            order.sendTo(broker, queue);
            ListenerPortMXBean port = deploy(queue, TestBean.withoutTransaction(queue, FAILS), spec -> { });
            await().until(() -> port.getMoved() == 1);
            port.stop();
        }
        assertThat(broker.depth(BACKOUT)).isEqualTo(2);

        Ports.port("BILLING").browseMessages("BACKOUT", 2).forEach(moved ->
                Ports.port(moved.getOrigin()).handleMessage("resend", "BACKOUT", moved.getMessageId(), "olga"));
        queues.forEach(queue -> awaitDepth(queue, 1));
    }

    @Test
    void aPortWithoutAThresholdStartsOnlyIfTheBrokerKeepsWhatReachesItsLimit() throws Exception {
        limit("ORDERS", new AddressSettings());
        ListenerPortMXBean port = deploy("ORDERS", TestBean.forgetful("ORDERS", FAILS),
                spec -> spec.setBackoutThreshold("0"));
        await().until(port::getStoppedBy, "CONFIGURATION"::equals);
        assertThat(port.getReason()).contains("drops a message after delivery 3", "max-delivery-attempts -1");

        limit("ORDERS", new AddressSettings().setDeadLetterAddress(SimpleString.of("DLA")));
        port.start();
        assertThat(port.getStoppedBy()).as("the address has no queue").isEqualTo("CONFIGURATION");

        broker.server.createQueue(QueueConfiguration.of("DLA").setRoutingType(RoutingType.ANYCAST));
        port.start();
        Sample.text("poison").sendTo(broker, "ORDERS");
        awaitDepth("DLA", 1);
    }

    @Test
    void aPortStartsIfItMovesFirstOrTheBrokerCreatesItsDeadLetterQueue() throws Exception {
        limit("MOVES", new AddressSettings());
        limit("CREATES", new AddressSettings().setDeadLetterAddress(SimpleString.of("DLA"))
                .setAutoCreateDeadLetterResources(true));
        deploy("MOVES", TestBean.forgetful("MOVES", FAILS), spec -> spec.setBackoutThreshold("2"));
        deploy("CREATES", TestBean.forgetful("CREATES", FAILS), spec -> spec.setBackoutThreshold("0"));
        Sample.text("poison").sendTo(broker, "MOVES");
        Sample.text("poison").sendTo(broker, "CREATES");

        awaitDepth(BACKOUT, 1);
        awaitDepth("DLQ.CREATES", 1);
    }

    /** Viewers read why a job left a message, and a broker's refusal can quote that message. */
    @Test
    void aRefusedResendLeavesTheMessageAndDoesNotRepeatTheBrokersWords() throws Exception {
        Sample.text("order").sendTo(broker, "ORDERS");
        ListenerPortMXBean port = deploy("ORDERS", TestBean.forgetful("ORDERS", FAILS), spec -> { });
        await().until(() -> port.getMoved() == 1);
        String id = port.browseMessages("BACKOUT", 1).get(0).getMessageId();
        broker.server.registerBrokerPlugin(new ActiveMQServerMessagePlugin() {
            @Override
            public void beforeSend(ServerSession session, Transaction transaction, Message message, boolean direct,
                    boolean noAutoCreateQueue) throws ActiveMQAddressFullException {
                throw new ActiveMQAddressFullException("no room for card 4111");
            }
        });

        assertThatThrownBy(() -> port.handleMessage("resend", "BACKOUT", id, "olga"))
                .hasMessageContaining("queue ORDERS did not take it: jakarta.jms.")
                .hasMessageNotContaining("card 4111");
        assertThat(broker.depth(BACKOUT)).isOne();
    }

    @Test
    void aStoppedPortKnowsWhenAnotherProgramHasTakenItsMessage() throws Exception {
        watchQueues();
        Sample.text("poison").sendTo(broker, "ORDERS");
        Sample.text("next").sendTo(broker, "ORDERS");
        ListenerPortMXBean port = deploy("ORDERS", TestBean.forgetful("ORDERS", FAILS), spec -> {
            spec.setBackoutThreshold("5");
            spec.setMaximumRetries("1");
        });
        await().until(() -> port.getStoppedBy().equals("POISON") && port.getState().equals("STOPPED"));
        await().until(() -> port.browseMessages("INPUT", 2).size() == 2);
        assertThat(List.of(traitsAfterPoll(port), traitsAfterPoll(port))).noneMatch(all -> all.contains("GONE"));

        try (JMSContext other = broker.factory().createContext()) {
            assertThat(other.createConsumer(other.createQueue("ORDERS"),
                    "JMSMessageID = '" + port.getLastFailedMessageId() + "'").receive()).isNotNull();
        }

        await().until(() -> traitsAfterPoll(port).contains("MESSAGE_GONE"));
    }

    private static String traitsAfterPoll(ListenerPortMXBean port) {
        port.refreshWatchedQueues(0, 10_000);
        return port.getStatus().get("traits");
    }

    private void limit(String queue, AddressSettings settings) {
        broker.server.getAddressSettingsRepository().addMatch(queue, settings.setMaxDeliveryAttempts(3));
    }
}
