// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.host;

import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.sending.Loan;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TopicSession;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The port's session as a listener sees it. One that the listener keeps stands for the delivery of its thread. */
public final class DeliverySession implements InvocationHandler {

    /** What the listener itself has done with its message. Only its first commit or rollback concerns that. */
    public enum Fate { OPEN, COMMITTED, ROLLED_BACK }

    private static final ClassValue<Class<?>[]> INTERFACES = new ClassValue<>() {
        @Override
        protected Class<?>[] computeValue(Class<?> type) {
            return Stream.concat(Stream.of(Session.class, QueueSession.class, TopicSession.class),
                    Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                            .flatMap(one -> Stream.of(one.getInterfaces())))
                    .filter(one -> Modifier.isPublic(one.getModifiers())).distinct().toArray(Class<?>[]::new);
        }
    };

    private static final Set<String> ENDINGS = Set.of("commit", "rollback", "recover");
    private static final ThreadLocal<DeliverySession> CURRENT = new ThreadLocal<>();

    private final Loan loan;
    private final String port;
    private final ConnectionSettings connection;
    private volatile Fate owed = Fate.OPEN;
    private volatile Fate fate = Fate.OPEN;

    private DeliverySession(Loan loan, String port, ConnectionSettings connection) {
        this.loan = loan;
        this.port = port;
        this.connection = connection;
    }

    /** The same thread must call {@link #leave}. */
    static DeliverySession enter(Loan loan, String port, ConnectionSettings connection) {
        DeliverySession session = new DeliverySession(loan, port, connection);
        CURRENT.set(session);
        return session;
    }

    static void leave() {
        CURRENT.remove();
    }

    /**
     * Ends this thread's delivery in that way before the application next uses its session. If it never does, the port
     * ends it as usual, which saves a round trip. {@code OPEN} withdraws an ending that has not been made.
     */
    public static void endBeforeNextUse(Fate how) {
        CURRENT.get().owed = how;
    }

    /**
     * Runs an error handler as if this thread's delivery had been rolled back, and commits what it sends. Unless it
     * uses the session, the message stays locked until the port rolls it back.
     */
    public static void afterRollback(Runnable handler) throws JMSException {
        DeliverySession session = CURRENT.get();
        session.owed = Fate.ROLLED_BACK;
        handler.run();
        if (session.owed == Fate.OPEN) {
            session.end(Fate.COMMITTED);
        }
    }

    /** Returns this thread's delivery, unless it has none or that has another address or login. */
    DeliverySession present() {
        DeliverySession current = CURRENT.get();
        return current != null && current.connection.equals(connection) ? current : this;
    }

    /** Makes an ending that is owed, so that new work does not join the message's. */
    Loan loanForWork() throws JMSException {
        if (loan.isOver()) {
            throw new jakarta.jms.IllegalStateException("the session belongs to a delivery that has ended");
        }
        if (owed != Fate.OPEN) {
            end(owed);
            owed = Fate.OPEN;
        }
        return loan;
    }

    /** Has all interfaces of the client's session, to which listeners cast. */
    Session proxy() {
        Class<?> type = loan.session().getClass();
        return (Session) Proxy.newProxyInstance(type.getClassLoader(), INTERFACES.get(type), this);
    }

    Fate fate() {
        return fate;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getDeclaringClass() == Object.class) {
            return identity(proxy, method, arguments);
        } else if (method.getName().equals("close")) {
            return null; // it is the port's
        }
        DeliverySession present = present();
        if (!present.port.equals(port) && ENDINGS.contains(method.getName())) {
            throw new jakarta.jms.IllegalStateException("the session belongs to port " + port
                    + ", and cannot end a delivery of port " + present.port);
        }
        Session session = present.loanForWork().session();
        return switch (method.getName()) {
            case "createProducer" -> DeliveryProducer.of(present, (Destination) arguments[0]);
            case "createSender", "createPublisher", "createReceiver", "createSubscriber" ->
                    DomainView.create((Session) proxy, method, arguments);
            case "commit" -> present.end(Fate.COMMITTED);
            case "rollback", "recover" -> present.end(Fate.ROLLED_BACK);
            default -> call(session, method, arguments);
        };
    }

    private Void end(Fate how) throws JMSException {
        boolean first = fate == Fate.OPEN;
        if (first) {
            fate = Fate.ROLLED_BACK; // also if the commit fails
        }
        if (how == Fate.COMMITTED) {
            loan.session().commit();
        } else {
            loan.session().rollback();
        }
        if (first) {
            fate = how;
        }
        return null;
    }

    static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    static Object identity(Object proxy, Method method, Object[] arguments) {
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> proxy.getClass().getInterfaces()[0].getSimpleName() + " of a listener port";
        };
    }

    static Object call(Object target, Method method, Object[] arguments) throws JMSException {
        try {
            return method.invoke(target, arguments);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof JMSException failure) {
                throw failure;
            } else if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) e.getCause();
        }
    }
}
