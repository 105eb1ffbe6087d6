// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.connector.MqDestinations;
import io.github.backstop.ra.config.TopicBean;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Topic;
import java.util.Map;

/** The administered object for an IBM MQ topic. Its properties are checked when it is first used. */
public class BackstopTopic extends TopicBean implements Topic {
    private static final long serialVersionUID = 1L;

    /** Returns a {@code topic://} URI, as IBM's own topics do. */
    @Override
    public String getTopicName() throws JMSException {
        return unwrap((Topic) this).getTopicName();
    }

    @Override
    protected Destination create(Map<String, String> properties) throws JMSException {
        return MqDestinations.topic(properties);
    }
}
