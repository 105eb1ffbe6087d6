// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.ra.config.PortFormBean;
import jakarta.resource.Referenceable;
import javax.naming.Reference;

/**
 * A whole listener port as one administered object with a short form. A bean names it in
 * {@code listenerPortJndi}. It takes the same properties as {@link ListenerPortSettings}, but Payara's admin console
 * shows rows only for the common ones. Type the others into {@code otherProperties} there.
 *
 * <p>It must not extend that class, because Payara's form has a row for every plain setter. It is {@link Referenceable}
 * because WildFly hides any other administered object behind a proxy.
 */
public class BackstopListenerPort extends PortFormBean implements Referenceable {
    private static final long serialVersionUID = 1L;

    private transient Reference reference;

    @Override
    public Reference getReference() {
        return reference;
    }

    @Override
    public void setReference(Reference newReference) {
        reference = newReference;
    }
}
