// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.status.SubscriptionQueues;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The ports that this server does not run. By default there are none. */
public interface OtherPorts {
    /**
     * The way to the queues of a port that no server runs.
     *
     * @param port    a port that runs on the same queue manager, and lends its connection
     * @param backout empty if the missing port had none
     */
    record StandIn(String port, String destination, String input, String backout) {

        public SubscriptionQueues subscription() {
            return SubscriptionQueues.isManaged(input) && !input.equals(destination)
                    ? new SubscriptionQueues(destination, input, "", "") : SubscriptionQueues.NONE;
        }
    }

    /** Returns the ports of the other servers that answer. */
    default List<String> portsElsewhere() {
        return List.of();
    }

    /** Returns, by missing port, the way to its queues if there is one. */
    default Map<String, StandIn> standIns() {
        return Map.of();
    }

    /**
     * Returns false if no port that should run, on any server, reads this local queue. While the ports cannot be read
     * from the journal, any may.
     *
     * @param baseName resolves an alias
     */
    default boolean mayRead(String queue, UnaryOperator<String> baseName) {
        return false;
    }

    /** Returns why a list of all servers' failed messages may be incomplete. */
    default List<String> gaps() {
        return List.of();
    }
}
