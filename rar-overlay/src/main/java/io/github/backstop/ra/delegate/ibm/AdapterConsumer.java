// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import io.github.backstop.ra.overlay.GatedEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.util.Optional;
import javax.transaction.xa.XAResource;

/** The consumer of IBM's adapter, for one life of the port. */
public interface AdapterConsumer {

    /** Gives the adapter another endpoint in place of the port's. */
    @FunctionalInterface
    interface Endpoints {
        MessageEndpoint around(GatedEndpoint endpoint, boolean hasResource);

        /** Returns what the server gets in place of the adapter's resource. */
        default XAResource guarded(XAResource resource) {
            return resource;
        }
    }

    /** @param selector replaces the bean's until {@link #close} */
    void open(Optional<String> selector, Endpoints endpoints) throws Exception;

    /** Does nothing unless it is open. */
    void close() throws Exception;
}
