// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.status.PortStatus.Stopper;

/** What an operator can ask of a port on any server. */
public enum PortCommand {
    START, STOP;

    /** Carries it out on this server. */
    public CommandEffect run(Ports ports, String port, String operator, FirstDeliveries deliveries) {
        if (this == STOP) {
            ports.port(port).stop(operator);
        } else {
            PortView before = ports.view(port);
            ports.port(port).start(operator);
            deliveries.await(ports, before);
        }
        PortView view = ports.view(port);
        if (this == START && view.status().stoppedBy() == Stopper.CONFIGURATION) {
            throw new PortRefusedException(port + " did not start, it is " + CommandEffect.of(view).text());
        }
        return CommandEffect.of(view);
    }
}
