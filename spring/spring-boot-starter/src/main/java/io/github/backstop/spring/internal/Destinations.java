// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.mq.jakarta.jms.MQDestination;
import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.mq.jakarta.jms.MQTopic;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.springframework.jms.listener.AbstractMessageListenerContainer;

/** Resolves a container's destination without a connection, since the queue manager may be down at the start. */
final class Destinations {

    private Destinations() { }

    static MQDestination resolve(AbstractMessageListenerContainer container, MQConnectionFactory factory)
            throws StaysOnSpringException {
        try {
            Destination found = container.getDestination() != null ? container.getDestination()
                    : container.getDestinationResolver().resolveDestinationName(namingSession(factory),
                            container.getDestinationName(), container.isPubSubDomain());
            if (found.getClass() != MQQueue.class && found.getClass() != MQTopic.class) {
                throw new StaysOnSpringException("its destination is a " + found.getClass().getName());
            }
            MQDestination destination = (MQDestination) found;
            MQDestination again = named(found instanceof MQTopic, uri(destination));
            if (!values(again).equals(values(destination))) {
                throw new StaysOnSpringException("its destination has values that the URI " + again + " lacks");
            }
            return destination;
        } catch (JMSException | RuntimeException e) {
            throw new StaysOnSpringException("its destination could not be resolved: " + e);
        }
    }

    /** In a URI, the client would take the wildcard ? for the start of the properties. */
    static String uri(MQDestination destination) {
        String uri = destination.toString();
        String plain = destination instanceof MQTopic topic ? "topic://" + topic.getBaseTopicName() : "";
        return uri.startsWith(plain) ? plain.replace("?", "%3F") + uri.substring(plain.length()) : uri;
    }

    static boolean hasLevelWildcards(MQDestination topic) {
        return String.valueOf(topic.get(WMQConstants.WMQ_WILDCARD_FORMAT))
                .equals(String.valueOf(WMQConstants.WMQ_WILDCARD_TOPIC_ONLY));
    }

    /** As text, in which form the client keeps the values of a URI. */
    private static Map<String, Object> values(MQDestination destination) {
        Map<String, Object> values = new HashMap<>(destination);
        values.replaceAll((name, value) -> String.valueOf(value));
        return values;
    }

    private static Session namingSession(MQConnectionFactory factory) {
        return (Session) Proxy.newProxyInstance(Session.class.getClassLoader(), new Class<?>[] {Session.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "createQueue" -> named(false, (String) arguments[0]);
                    case "createTopic" -> topic((String) arguments[0], factory);
                    case "toString" -> "a session that only names destinations";
                    default -> throw new UnsupportedOperationException("the resolver calls " + method.getName());
                });
    }

    /** A session's topics have its factory's wildcard format. */
    private static MQTopic topic(String name, MQConnectionFactory factory) throws JMSException {
        MQTopic topic = new MQTopic(name);
        topic.setWildcardFormat(factory.getWildcardFormat());
        return topic;
    }

    private static MQDestination named(boolean topic, String name) throws JMSException {
        return topic ? new MQTopic(name) : new MQQueue(name);
    }
}
