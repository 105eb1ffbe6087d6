// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.ra.config.PortSettingsBean;
import jakarta.resource.Referenceable;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterAssociation;
import javax.naming.Reference;

/**
 * Settings of a listener port as an administered object, which administrators edit in the server's console without
 * touching the application. Named by the activation property {@code listenerPortJndi}, looked up at each start of the
 * port; a property left blank is taken from the activation specification. The port's name, connection factory and
 * destination are read once, when the bean is activated.
 *
 * <p>The trap: WildFly refuses an administered object with a {@link ResourceAdapterAssociation} that is not also
 * {@link Referenceable} and serializable.
 */
public class ListenerPortSettings extends PortSettingsBean implements ResourceAdapterAssociation, Referenceable {
    private static final long serialVersionUID = 1L;

    private transient ResourceAdapter adapter;
    private transient Reference reference;

    @Override
    public ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter resourceAdapter) throws ResourceException {
        adapter = resourceAdapter;
    }

    @Override
    public Reference getReference() {
        return reference;
    }

    @Override
    public void setReference(Reference newReference) {
        reference = newReference;
    }
}
