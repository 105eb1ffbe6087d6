// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.broker;

import com.ibm.msg.client.jakarta.jms.JmsConnectionFactory;
import com.ibm.msg.client.jakarta.jms.JmsConstants;
import com.ibm.msg.client.jakarta.jms.JmsFactoryFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;

/** The queue manager, and IBM's own client for it. */
final class BackstopBroker {

    /** What IBM calls unlimited. */
    private static final String DEEP = " MAXDEPTH(999999999)";

    private BackstopBroker() {
    }

    static Broker start(int queueCount) {
        StringBuilder queues = new StringBuilder();
        for (int i = 0; i < queueCount; i++) {
            queues.append("DEFINE QLOCAL(").append(Provider.QUEUE_PREFIX).append(i).append(')').append(DEEP)
                    .append('\n');
        }
        EmbeddedQueueManager manager = EmbeddedQueueManager.named("BENCH").mqsc(queues.toString()).start();
        return new Broker() {
            @Override
            public int port() {
                return manager.port();
            }

            @Override
            public void close() {
                manager.close();
            }
        };
    }

    static ConnectionFactory client(int port) throws JMSException {
        JmsConnectionFactory factory = JmsFactoryFactory.getInstance(JmsConstants.JAKARTA_WMQ_PROVIDER)
                .createConnectionFactory();
        factory.setIntProperty(WMQConstants.WMQ_CONNECTION_MODE, WMQConstants.WMQ_CM_CLIENT);
        factory.setStringProperty(WMQConstants.WMQ_HOST_NAME, "127.0.0.1");
        factory.setIntProperty(WMQConstants.WMQ_PORT, port);
        factory.setStringProperty(WMQConstants.WMQ_CHANNEL, "SYSTEM.DEF.SVRCONN");
        factory.setBooleanProperty(WMQConstants.USER_AUTHENTICATION_MQCSP, true);
        return factory;
    }
}
