// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.port.status.Fault;
import io.github.backstop.runtime.jmx.LeftPort;
import io.github.backstop.runtime.retention.LeftState;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;

/** A message-driven bean on its port, as the lifecycle sees it. */
public interface ActiveBean {

    MessageEndpointFactory factory();

    ActivationSpec spec();

    String portName();

    /** Equal for the beans of one application. */
    String application();

    /** Whether the adapter has activated it, so that the server will not deactivate it. */
    boolean isRestored();

    /** What an administrator does to have it activated again. */
    Fault redeployment();

    LeftState state();

    /** Its port as it is now, for the time when it is gone. */
    LeftPort seen();

    boolean isDeliveringOnThisThread();

    /** Whether it reads a subscription that {@link #suspend} would end. */
    boolean isNonDurable();

    /** From now on no delivery begins and no failure counts. Does not wait. */
    void closeGate();

    /** Closes its consumer, and waits for its deliveries within drainTimeout. */
    void suspend();

    /** Undoes {@link #suspend}. Does not wait. */
    void resume();

    /** As {@link #suspend}, for good. The last bean of a port closes the port. */
    void close(String reason);
}
