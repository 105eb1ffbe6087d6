// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.port.status.Fault;
import io.github.backstop.runtime.jmx.LeftPort;
import io.github.backstop.runtime.retention.LeftState;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.ref.WeakReference;

/**
 * A bean that was taken from its adapter.
 *
 * @param factory its server holds it for as long as the application is there
 * @param state   of its port
 * @param seen    its port as it was at last
 * @param advice  what an administrator does to have it activated again
 * @param thread  that has taken it away
 */
record LeftEndpoint(WeakReference<MessageEndpointFactory> factory, ActivationSpec spec, String port,
                    LeftState state, LeftPort seen, Fault advice, Thread thread) {

    public String remedy() {
        return advice.remedy();
    }

    static LeftEndpoint of(ActiveBean bean) {
        return new LeftEndpoint(new WeakReference<>(bean.factory()), bean.spec(), bean.portName(), bean.state(),
                bean.seen(), bean.redeployment(), Thread.currentThread());
    }

    /** Whether its application is there. */
    boolean isAlive() {
        MessageEndpointFactory endpoints = factory.get();
        return endpoints != null && isAlive(endpoints);
    }

    static boolean isAlive(MessageEndpointFactory factory) {
        try {
            factory.createEndpoint(null).release();
            return true;
        } catch (UnavailableException | RuntimeException e) {
            return false;
        }
    }
}
