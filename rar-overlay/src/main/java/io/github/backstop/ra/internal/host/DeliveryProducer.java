// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.host;

import io.github.backstop.ra.internal.sending.ClientProducer;
import io.github.backstop.ra.internal.sending.Loan;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Sends through a producer that the port keeps open, which saves the round trips for opening and closing one. */
final class DeliveryProducer implements InvocationHandler {
    private final Loan loan;
    private final Destination destination; // null for an anonymous producer
    private final ClientProducer lent;
    private MessageProducer own; // null until a setter is called, whose value must not reach later deliveries

    private DeliveryProducer(Loan loan, Destination destination) throws JMSException {
        this.loan = loan;
        this.destination = destination;
        lent = loan.producer(destination);
    }

    static MessageProducer of(Loan loan, Destination destination) throws JMSException {
        return DeliverySession.proxy(MessageProducer.class, new DeliveryProducer(loan, destination));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return DeliverySession.identity(proxy, method, arguments);
        } else if (method.getName().equals("getDestination")) {
            return destination;
        } else if (method.getName().equals("close")) {
            lent.close();
            if (own != null) {
                own.close();
            }
            return null;
        }
        AtomicReference<Object> result = new AtomicReference<>();
        lent.use(kept -> {
            if (own == null && method.getName().startsWith("set")) {
                own = loan.session().createProducer(destination);
            }
            result.set(call(own == null ? kept : own, method, arguments));
        });
        return result.get();
    }

    /** For a reply queue, the port lends an anonymous producer. */
    private Object call(MessageProducer producer, Method method, Object[] arguments) throws JMSException {
        if (destination == null || producer.getDestination() != null || arguments == null
                || !(arguments[0] instanceof Message)) {
            return DeliverySession.call(producer, method, arguments);
        }
        try {
            Method send = MessageProducer.class.getMethod("send", Stream.concat(Stream.of(Destination.class),
                    Stream.of(method.getParameterTypes())).toArray(Class<?>[]::new));
            return DeliverySession.call(producer, send,
                    Stream.concat(Stream.of(destination), Stream.of(arguments)).toArray());
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("each send has a form with a destination", e);
        }
    }
}
