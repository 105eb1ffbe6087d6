// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.jakarta.jms.MQQueue;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.ra.delegate.ibm.NoOwnConnectionException;
import io.github.backstop.ra.requeue.QueueInquiry;
import jakarta.jms.JMSException;
import jakarta.resource.spi.ActivationSpec;
import java.util.Optional;

/** Reads the BOTHRESH at which the client inside IBM's adapter moves a message by itself. */
final class IbmLimit {
    private IbmLimit() { }

    /** Connects as the activation specification would. Returns empty for BOTHRESH(0). */
    static Optional<ProviderLimit> of(ActivationSpec spec, String queue)
            throws JMSException, MQException, NoOwnConnectionException {
        String name = new MQQueue(queue).getBaseQueueName();
        MQQueueManager connection = new MqConnector(new IbmSpec(spec).connection()).baseConnection();
        try {
            return ProviderLimit.ofBothresh(QueueInquiry.rule(connection, name).threshold(), name);
        } finally {
            connection.disconnect();
        }
    }
}
