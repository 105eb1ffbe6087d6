// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.ra.internal.destination.ClientDestination;
import io.github.backstop.ra.internal.destination.SameDestination;
import io.github.backstop.ra.support.ContextLoader;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.resource.Referenceable;
import java.util.Map;
import javax.naming.Reference;

/**
 * An administered queue or topic. It does not extend IBM's classes: Payara chooses a setter by the type of the getter,
 * and their int getters would rule out values such as {@code targetClient=MQ}. It is {@link Referenceable}
 * because WildFly hides any other administered object behind a proxy.
 */
public abstract class DestinationBean extends PropertyBean implements Destination, Referenceable {
    private static final long serialVersionUID = 1L;

    private transient volatile Resolved resolved;
    private transient Reference reference;

    private record Resolved(Map<String, String> properties, Destination destination) { }

    protected DestinationBean() { }

    /**
     * Returns the destination to pass to IBM's client. Null and other providers' destinations are returned unchanged.
     *
     * @param <D> Destination, Queue or Topic
     * @throws InvalidDestinationException if a property of the administered object is invalid
     */
    @SuppressWarnings("unchecked") // a queue resolves to a queue, a topic to a topic
    public static <D extends Destination> D unwrap(D destination) throws JMSException {
        if (destination instanceof ClientDestination own) {
            own.checkProperties();
        }
        return destination instanceof DestinationBean bean ? (D) bean.resolve() : destination;
    }

    /** Creates the destination of IBM's client. */
    protected abstract Destination create(Map<String, String> properties) throws JMSException;

    private Destination resolve() throws JMSException {
        Map<String, String> properties = given();
        Resolved last = resolved;
        if (last == null || !last.properties().equals(properties)) {
            try {
                last = new Resolved(properties, ContextLoader.callAsAdapter(() -> create(properties)));
            } catch (InvalidPropertyException e) {
                JMSException failure = new InvalidDestinationException(e.getMessage());
                failure.setLinkedException(e);
                failure.initCause(e);
                throw failure;
            }
            resolved = last;
        }
        return last.destination();
    }

    @Override
    public Reference getReference() {
        return reference;
    }

    @Override
    public void setReference(Reference newReference) {
        reference = newReference;
    }

    /** Also equals the destination of IBM's client that has the same properties, such as that of a message. */
    @Override
    public final boolean equals(Object other) {
        try {
            return other instanceof Destination destination && SameDestination.test(resolve(), unwrap(destination));
        } catch (JMSException invalid) {
            return other instanceof DestinationBean bean && (bean instanceof Queue) == (this instanceof Queue)
                    && given().equals(bean.given());
        }
    }

    @Override
    public final int hashCode() {
        try {
            return resolve().hashCode();
        } catch (JMSException invalid) {
            return given().hashCode();
        }
    }

    /** Returns the URI, as IBM's destinations do. Liberty passes this text as a bean's {@code destination}. */
    @Override
    public String toString() {
        try {
            return resolve().toString();
        } catch (JMSException e) {
            return "invalid destination: " + e.getMessage();
        }
    }
}
