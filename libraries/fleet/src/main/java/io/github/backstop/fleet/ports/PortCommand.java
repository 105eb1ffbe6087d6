// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.status.PortStatus.Stopper;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** What an operator can ask of a port on any server. */
public enum PortCommand {
    START, STOP;

    /** How long a start waits for the message that had stopped the port. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration STEP = Duration.ofMillis(50);

    /** Carries it out on this server. */
    public CommandEffect run(Ports ports, String port, String operator) {
        if (this == STOP) {
            ports.port(port).stop(operator);
        } else {
            PortView before = ports.view(port);
            ports.port(port).start(operator);
            awaitFirstDelivery(ports, before);
        }
        PortView view = ports.view(port);
        if (this == START && view.status().stoppedBy() == Stopper.CONFIGURATION) {
            throw new PortRefusedException(port + " did not start, it is " + CommandEffect.of(view).text());
        }
        return CommandEffect.of(view);
    }

    /** The message that has stopped a port comes first, and is likely to stop it again at once. */
    public static void awaitFirstDelivery(Ports ports, PortView beforeStart) {
        long began = System.nanoTime();
        while (beforeStart.hasMessageInItsWay() && System.nanoTime() - began < PATIENCE.toNanos()) {
            PortView now = ports.view(beforeStart.name());
            if (now.committed() > beforeStart.committed() || !(now.isStarted() || now.condition().isChanging())) {
                return;
            }
            LockSupport.parkNanos(STEP.toNanos());
        }
    }
}
