// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

import java.util.List;

/** The operations of a port's MXBean that only the fleet calls. It lifts any such stop that it has no record of. */
public interface FleetOperations {

    /** Stops the port as part of a stop of all servers. */
    default void stopWithFleet(String operator) {
        throw new UnsupportedOperationException("stopWithFleet");
    }

    /** Ends that stop. An earlier stop of this server alone still holds. */
    default void liftFleetStop(String operator) {
        throw new UnsupportedOperationException("liftFleetStop");
    }

    /** Forgets a message's events, and the texts of its failures. Returns whether the port knew any. */
    default boolean eraseMessage(String messageId) {
        throw new UnsupportedOperationException("eraseMessage");
    }

    /**
     * Reads the first 1000 messages of a queue behind a wrapped adapter, in one pass. The port searches their bodies,
     * so that none of them has to travel.
     *
     * @param texts to look for in the first 64 KB of each body
     * @throws IllegalStateException if the queue cannot be read
     */
    default List<ScannedRow> scanMessages(String place, List<String> texts) {
        throw new UnsupportedOperationException("scanMessages");
    }
}
