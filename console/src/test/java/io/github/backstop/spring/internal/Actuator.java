// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.port.management.ListenerPortMXBean;

/** What the starter hands to Actuator for a port. Its own tests show that Spring Boot serves it. */
public final class Actuator {

    private Actuator() { }

    public static EndpointPort endpoint(ListenerPortMXBean port) {
        return EndpointPort.of(port);
    }

    /** Returns the port's line in the health indicator that can be DOWN. */
    public static String healthDetail(ListenerPortMXBean port) {
        return PortsHealth.detail(port, PortsHealth.cause(port));
    }

    public static String health(ListenerPortMXBean port) {
        return PortsHealth.condition(port);
    }
}
