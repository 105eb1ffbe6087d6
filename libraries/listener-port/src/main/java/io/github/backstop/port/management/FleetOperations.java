// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

import java.util.List;

/** The operations of a port's MXBean that only the fleet calls. It lifts any such stop that it has no record of. */
public interface FleetOperations {

    /** Stops the port as part of a stop of all servers. */
    void stopWithFleet(String operator);

    /** Ends that stop. An earlier stop of this server alone still holds. */
    void liftFleetStop(String operator);

    /** Forgets a message's events, and the texts of its failures. Returns whether the port knew any. */
    boolean eraseMessage(String messageId);

    /**
     * Reads the first 1000 messages of a queue behind a wrapped adapter, in one pass. The port searches their bodies,
     * so that none of them has to travel.
     *
     * @param texts to look for in the first 64 KB of each body
     * @throws IllegalStateException if the queue cannot be read
     */
    List<ScannedRow> scanMessages(String place, List<String> texts);
}
