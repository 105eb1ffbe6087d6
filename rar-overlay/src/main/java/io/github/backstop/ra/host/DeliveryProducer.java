// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.host;

import io.github.backstop.ra.sending.ClientProducer;
import io.github.backstop.ra.sending.ConfirmedPuts;
import io.github.backstop.ra.sending.Loan;
import jakarta.jms.CompletionListener;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Sends through a producer that the port keeps open, which saves the round trips for opening and closing one. A
 * listener may keep it in a field that several sessions share, so each call joins the delivery of its thread.
 */
final class DeliveryProducer implements InvocationHandler {
    private final DeliverySession origin;
    private final Destination destination; // null for an anonymous producer
    private final ClientProducer lent; // for the delivery that has created it
    private volatile ProducerOptions options; // null until a setter is called

    private DeliveryProducer(DeliverySession origin, Destination destination) throws JMSException {
        this.origin = origin;
        this.destination = destination;
        lent = origin.loanForWork().producer(destination);
    }

    static MessageProducer of(DeliverySession origin, Destination destination) throws JMSException {
        return DeliverySession.proxy(MessageProducer.class, new DeliveryProducer(origin, destination));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return DeliverySession.identity(proxy, method, arguments);
        } else if (method.getName().equals("getDestination")) {
            return destination;
        } else if (method.getName().equals("close")) {
            lent.close();
            return null;
        }
        DeliverySession present = origin.present();
        Loan loan = present.loanForWork();
        if (present.equals(origin)) {
            return use(lent, method, arguments);
        }
        try (ClientProducer borrowed = loan.producer(destination)) {
            return use(borrowed, method, arguments);
        }
    }

    private Object use(ClientProducer borrowed, Method method, Object[] arguments) throws JMSException {
        AtomicReference<Object> result = new AtomicReference<>();
        borrowed.use(producer -> result.set(withOptions(producer, method, arguments)));
        return result.get();
    }

    /** The client's producer also serves others, so it has this one's options only during a call. */
    private Object withOptions(MessageProducer producer, Method method, Object[] arguments) throws JMSException {
        boolean sets = method.getName().startsWith("set");
        if (options == null && !sets) {
            return call(producer, method, arguments);
        }
        ProducerOptions before = ProducerOptions.of(producer);
        try {
            if (options != null) {
                options.applyTo(producer);
            }
            Object result = call(producer, method, arguments);
            if (sets) {
                options = ProducerOptions.of(producer);
            }
            return result;
        } finally {
            before.applyTo(producer);
        }
    }

    /** For a reply queue, the port lends an anonymous producer. */
    private Object call(MessageProducer producer, Method method, Object[] arguments) throws JMSException {
        if (!method.getName().equals("send") || producer.getDestination() != null) {
            return DeliverySession.call(producer, method, arguments);
        } else if (arguments[0] instanceof Destination) {
            return put(producer, method, arguments);
        } else if (destination == null || !(arguments[0] instanceof Message)) {
            return DeliverySession.call(producer, method, arguments); // the client says what is wrong
        }
        try {
            Method send = MessageProducer.class.getMethod("send", Stream.concat(Stream.of(Destination.class),
                    Stream.of(method.getParameterTypes())).toArray(Class<?>[]::new));
            return put(producer, send, Stream.concat(Stream.of(destination), Stream.of(arguments)).toArray());
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("each send has a form with a destination", e);
        }
    }

    /** @param arguments begin with the destination and the message */
    private static Object put(MessageProducer anonymous, Method send, Object[] arguments) throws JMSException {
        if (arguments[arguments.length - 1] instanceof CompletionListener) {
            return DeliverySession.call(anonymous, send, arguments); // the sender does not want to wait
        }
        Destination to = (Destination) arguments[0];
        Object[] confirmed = arguments.clone();
        confirmed[0] = ConfirmedPuts.to(to);
        DeliverySession.call(anonymous, send, confirmed);
        ((Message) arguments[1]).setJMSDestination(to);
        return null;
    }
}
