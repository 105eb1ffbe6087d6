// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import com.ibm.mq.jakarta.jms.MQTopic;
import io.github.backstop.connector.DestinationProperties;
import io.github.backstop.ra.config.DestinationBean;
import io.github.backstop.ra.config.PropertyPairs;
import io.github.backstop.ra.internal.destination.ClientDestination;
import io.github.backstop.ra.internal.destination.DestinationOptions;
import io.github.backstop.ra.internal.destination.SameDestination;
import jakarta.jms.JMSException;
import javax.naming.Reference;

/**
 * The administered object for applications that cast a topic from JNDI to IBM's {@link MQTopic} or
 * {@code JmsDestination}. {@link BackstopTopic} serves all others.
 */
public class BackstopMQTopic extends MQTopic implements ClientDestination {
    private static final long serialVersionUID = 1L;

    private DestinationOptions options = DestinationOptions.NONE;

    public String getOptions() {
        return options.text();
    }

    /** @param text properties of a {@link BackstopTopic}, such as {@code targetClient=MQ; CCSID=819} */
    public void setOptions(String text) {
        options = DestinationOptions.apply(text, PropertyPairs::parse, this);
    }

    @Override
    public void checkProperties() throws JMSException {
        options.check(DestinationProperties.BASE_TOPIC_NAME, getBaseTopicName());
    }

    /** Also equals a destination of another class that has the same properties, such as that of a message. */
    @Override
    public boolean equals(Object other) {
        return other instanceof DestinationBean ? other.equals(this) : SameDestination.test(this, other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }

    @Override
    public void setReference(Reference reference) {
        // IBM's class makes its own reference, from its present properties
    }
}
