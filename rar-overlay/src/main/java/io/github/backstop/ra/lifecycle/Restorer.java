// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.runtime.retention.LeftState;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;

/** An adapter that takes over the beans of its predecessor. The specifications are the predecessor's. */
public interface Restorer {

    /** Whether the server has bound the administered objects that the specification names. */
    boolean hasObjectsOf(ActivationSpec spec);

    void restore(MessageEndpointFactory factory, ActivationSpec spec, LeftState state) throws ResourceException;
}
