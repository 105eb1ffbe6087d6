// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.connector.MqDestinations;
import io.github.backstop.ra.config.QueueBean;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import java.util.Map;

/** The administered object for an IBM MQ queue. Its properties are checked when it is first used. */
public class BackstopQueue extends QueueBean implements Queue {
    private static final long serialVersionUID = 1L;

    /** Returns a {@code queue://} URI, as IBM's own queues do. */
    @Override
    public String getQueueName() throws JMSException {
        return unwrap((Queue) this).getQueueName();
    }

    @Override
    protected Destination create(Map<String, String> properties) throws JMSException {
        return MqDestinations.queue(properties);
    }
}
