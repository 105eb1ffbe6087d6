// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.ra.built.BuiltDelegate;
import io.github.backstop.ra.config.ActivationBean;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.config.AdapterProperties;
import jakarta.jms.Destination;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.ResourceAdapter;
import java.util.Map;
import java.util.Optional;

/**
 * What a message-driven bean asks for: a queue or a topic of a queue manager, and the listener port in front of it.
 * Values that are left blank come from the adapter, then from {@link AdapterProperties#ACTIVATION_SPEC}.
 */
public class BackstopActivationSpec extends ActivationBean implements ActivationSpec {
    private static final long serialVersionUID = 1L;

    private transient BackstopResourceAdapter adapter;
    private transient BuiltDelegate built;
    private transient Destination bound;

    /** The wrapped adapter that the server created for a generated RAR, or null if the port creates its own. */
    BuiltDelegate built() {
        return built;
    }

    void built(BuiltDelegate delegate) {
        built = delegate;
    }

    /**
     * Called by Open Liberty with the object that {@code destination} or the bean's binding names. Only Backstop's own
     * queues and topics count; with any other object, {@code destination} remains an MQ name.
     *
     * @see BackstopActivationSpecBeanInfo
     */
    public void bindDestination(Object destination) {
        bound = AdministeredObjects.isOwn(destination) ? (Destination) destination : null;
    }

    Optional<Destination> boundDestination() {
        return Optional.ofNullable(bound);
    }

    /** Some servers never call it, so that activation checks by itself. */
    @Override
    public void validate() throws jakarta.resource.spi.InvalidPropertyException {
        try {
            ActivationConfig.of(this, adapter).portSettings(Map.of());
        } catch (InvalidPropertyException e) {
            RefusedActivations.refused("", this, e.sentence());
            throw Refusals.of(e);
        }
    }

    @Override
    public ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter resourceAdapter) throws ResourceException {
        if (adapter != null && adapter != resourceAdapter) {
            throw new jakarta.resource.spi.IllegalStateException("this activation specification belongs to another "
                    + "resource adapter already");
        }
        if (!(resourceAdapter instanceof BackstopResourceAdapter backstop)) {
            throw new ResourceException("not a Backstop resource adapter: " + resourceAdapter);
        }
        adapter = backstop;
    }
}
