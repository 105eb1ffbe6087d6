// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.fleet.ports.PortRefusedException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The sessions of one task. Ports with the same connection share one, and a failed connect is not repeated. */
public final class SessionGroup implements AutoCloseable {
    private final PortDirectory ports;
    private final double perSecond;
    private final Map<String, QueueSession> sessions = new ConcurrentHashMap<>();
    private final Map<String, PortRefusedException> failures = new HashMap<>();
    private final Map<String, Boolean> own = new HashMap<>();

    public SessionGroup(PortDirectory ports, double perSecond) {
        this.ports = ports;
        this.perSecond = perSecond;
    }

    public QueueSession of(PortRoute route) {
        // A session through another server ends with that server, and this one's queues must not depend on it.
        String key = (own.computeIfAbsent(route.through(), ports::isOwn) ? "here " : "relayed ") + route.sessionKey();
        if (!sessions.containsKey(key) && !failures.containsKey(key)) {
            try {
                sessions.put(key, ports.open(route, perSecond));
            } catch (PortRefusedException e) {
                failures.put(key, e);
            }
        }
        return Optional.ofNullable(sessions.get(key)).orElseThrow(() -> failures.get(key));
    }

    public void forgetFailures() {
        failures.clear();
    }

    /** Any thread may call this, and more than once. */
    @Override
    public void close() {
        sessions.values().forEach(QueueSession::close);
    }
}
