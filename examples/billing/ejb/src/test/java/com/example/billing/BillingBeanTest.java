// SPDX-License-Identifier: Apache-2.0
package com.example.billing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.junit5.QueueManagerAddress;
import io.github.backstop.junit5.QueueManagerTest;
import io.github.backstop.ra.HostedPort;
import io.github.backstop.ra.PortHost;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QueueManagerTest(mqsc = {"DEFINE QLOCAL(ORDERS) BOTHRESH(3) BOQNAME(BACKOUT)", "DEFINE QLOCAL(BACKOUT)"})
class BillingBeanTest {
    @ParameterizedTest
    @CsvSource({"poison, 3, no such customer", "' ', 1, the order is empty"})
    void aBadOrderIsBackedOut(String order, int deliveries, String cause, QueueManagerAddress mq, @TempDir Path state)
            throws JMSException {
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList(mq.host() + '(' + mq.port() + ')');
        BillingBean bean = new BillingBean();

        try (PortHost host = new PortHost(task -> new Thread(task).start(), Map.of("stateDirectory", state.toString()));
                JMSContext context = factory.createContext()) {
            HostedPort port = host.create(factory,
                    Map.of("listenerPort", "LP.ORDERS", "destination", "ORDERS", "maximumRetries", "4"),
                    (message, session) -> bean.onMessage(message));
            port.start();
            context.createProducer().send(context.createQueue("ORDERS"), order);

            Message moved = context.createConsumer(context.createQueue("BACKOUT")).receive(60_000);
            assertEquals(order, moved.getBody(String.class));
            assertEquals(deliveries, port.management().getDelivered());
            assertTrue(port.management().getLastFailure().contains(cause));
        }
    }
}
