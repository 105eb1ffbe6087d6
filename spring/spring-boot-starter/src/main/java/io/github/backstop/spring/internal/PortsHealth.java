// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.FailingMessages;
import io.github.backstop.runtime.jmx.LeftPort;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The ports' health. A port that does not deliver is never UP, but only some causes make it DOWN: an outage reaches all
 * replicas, and their restart would not end it. Boot leaves DEGRADED out of the application's status.
 */
final class PortsHealth {
    /** As on a server: one bad message must not fail a probe. Only a server stops an adapter, so no port is DOWN. */
    static final List<String> DEFAULT = List.of(LeftPort.STOPPED_BY);
    private static final List<String> CAUSES = Stream.concat(Arrays.stream(StoppedBy.values()).map(Enum::name),
            Stream.of(LeftPort.STOPPED_BY, "STALLED", "PAUSED", "RECOVERING", "NONE")).toList();

    private final ListenerPorts ports;
    private final List<String> down;

    PortsHealth(ListenerPorts ports) {
        this.ports = ports;
        down = ports.properties().healthDown().orElse(DEFAULT).stream()
                .map(name -> name.toUpperCase(Locale.ROOT)).toList();
        if (!CAUSES.containsAll(down)) {
            throw new InvalidPropertyException(StarterProperties.HEALTH_DOWN, String.join(",", down),
                    "some of " + CAUSES);
        }
    }

    /** @param health makes Boot's object from the status and each port's state */
    <T> T report(BiFunction<String, Map<String, String>, T> health) {
        Map<String, String> details = new LinkedHashMap<>();
        boolean isDown = false;
        boolean degraded = false;
        for (ListenerPortMXBean port : ports.list()) {
            String cause = cause(port);
            isDown |= down.contains(cause);
            degraded |= !cause.isEmpty();
            details.put(port.getName(), detail(port, cause));
        }
        return health.apply(isDown ? "DOWN" : degraded ? "DEGRADED" : "UP", details);
    }

    static String detail(ListenerPortMXBean port, String cause) {
        return cause.isEmpty() ? port.getState()
                : cause + ": " + (port.isStalled() ? EndpointPort.problem(port) : EndpointPort.reason(port));
    }

    /** Reports each port's condition. It is always UP, as a health group may exclude only {@link #report}. */
    <T> T reportConditions(BiFunction<String, Map<String, String>, T> health) {
        Map<String, String> details = new LinkedHashMap<>();
        ports.list().forEach(port -> details.put(port.getName(), condition(port)));
        return health.apply("UP", details);
    }

    static String condition(ListenerPortMXBean port) {
        Condition condition = Condition.valueOf(port.getCondition());
        String failing = FailingMessages.of(port.getFailingCount(), port.getFirstMove()).text();
        return condition.label() + (failing.isEmpty() ? "" : ": " + failing);
    }

    /** Returns why the port does not deliver; empty if it does. */
    static String cause(ListenerPortMXBean port) {
        String stoppedBy = port.getStoppedBy();
        if (port.isPaused()) {
            return "PAUSED";
        } else if (!stoppedBy.isEmpty()) {
            return stoppedBy;
        } else if (port.isStalled()) {
            return "STALLED";
        }
        String state = port.getState();
        return switch (state) {
            case "STARTED" -> "";
            case "STOPPED" -> "STARTING"; // nobody has stopped it
            default -> state;
        };
    }
}
