// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.host;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Shows a producer or consumer as a sender, publisher, receiver or subscriber. The sessions of IBM's queue and topic
 * connection factories create those, but the port's session does not.
 *
 * @param type    the interface of the target
 * @param created the arguments with which it was created
 */
record DomainView(Class<?> type, Object target, List<Object> created) implements InvocationHandler {

    /** @param create a method that only QueueSession or TopicSession has */
    static Object create(Session session, Method create, Object[] arguments) throws JMSException {
        boolean sends = MessageProducer.class.isAssignableFrom(create.getReturnType());
        Method general = general(Session.class, sends ? "createProducer" : "createConsumer", create);
        return DeliverySession.proxy(create.getReturnType(), new DomainView(general.getReturnType(),
                DeliverySession.call(session, general, arguments), Arrays.asList(arguments)));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws JMSException {
        return switch (method.getName()) {
            case "equals", "hashCode", "toString" -> DeliverySession.identity(proxy, method, arguments);
            case "getQueue", "getTopic" -> created.get(0);
            case "getNoLocal" -> created.contains(true);
            case "send", "publish" -> DeliverySession.call(target, general(type, "send", method), arguments);
            default -> DeliverySession.call(target, method, arguments);
        };
    }

    private static Method general(Class<?> type, String name, Method special) {
        try {
            return type.getMethod(name, Stream.of(special.getParameterTypes())
                    .map(one -> Destination.class.isAssignableFrom(one) ? Destination.class : one)
                    .toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("each such method has a form for any destination", e);
        }
    }
}
