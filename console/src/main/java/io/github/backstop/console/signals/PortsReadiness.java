// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;

/**
 * The same for a server that has MicroProfile Health, where it becomes part of the server's own answer. No class refers
 * to this one: a server without that API finds the bean, cannot load it, and goes on.
 */
@org.eclipse.microprofile.health.Readiness
@ApplicationScoped
public class PortsReadiness implements HealthCheck {

    @Inject
    Fleet fleet;

    @Override
    public HealthCheckResponse call() {
        Readiness readiness = Readiness.ofThisServer();
        List<PortView> ports = Ports.ofThisServer().list();
        boolean up = readiness.down(ports).isEmpty() && !readiness.lacksAPort(fleet.known(), ports);
        return HealthCheckResponse.named(HealthServlet.CHECK).status(up).build();
    }
}
