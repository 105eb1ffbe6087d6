// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.common.privacy.ViewerLimit;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.status.PortStatus;

/** One port, as Actuator's endpoint shows it. */
public record EndpointPort(String name, String destination, String state, String stoppedBy, boolean paused,
        String reason, long delivered, long committed, long rolledBack, int waiting, String condition, String scope,
        String waitsFor) {

    static EndpointPort of(ListenerPortMXBean port) {
        PortStatus status = PortStatus.read(port.getStatus());
        return new EndpointPort(port.getName(), port.getDestination(), status.state().name(), status.stoppedBy().text(),
                port.isPaused(), reason(port), port.getDelivered(), port.getCommitted(), port.getRolledBack(),
                port.getWaitingCount(), status.condition().label(), status.scope().name(), status.waitNames());
    }

    /** Whoever reads Actuator counts as a viewer. */
    static String reason(ListenerPortMXBean port) {
        return ViewerLimit.appliesTo(false)
                ? ViewerLimit.sentence(port.getStatus().getOrDefault(PortStatus.PLAIN_REASON, "")) : port.getReason();
    }

    static String problem(ListenerPortMXBean port) {
        return ViewerLimit.appliesTo(false)
                ? ViewerLimit.sentence(port.getStatus().getOrDefault(PortStatus.PLAIN_PROBLEM, "")) : port.getProblem();
    }
}
