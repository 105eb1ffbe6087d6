// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.destination;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.resource.Referenceable;

/**
 * An administered object that is itself a destination of IBM's client. It is {@link Referenceable} because WildFly
 * hides any other administered object behind a proxy.
 */
public interface ClientDestination extends Destination, Referenceable {
    /** Reports an invalid property. A setter cannot: Payara logs its exception and binds the object all the same. */
    void checkProperties() throws JMSException;
}
