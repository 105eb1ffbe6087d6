// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.internal.member;

import java.time.Instant;

/**
 * A server of the fleet.
 *
 * @param id new at each start of its console
 */
public record FleetServer(String id, String name, Presence presence, Instant lastSeen, Releases releases) {

    /** Whether a server answers. */
    public enum Presence {
        PRESENT,
        /** Its console was stopped or undeployed. */
        LEFT,
        /** It fell silent. It may be dead, or only cut off from the database and still consuming. */
        GONE
    }

    public boolean answers() {
        return presence == Presence.PRESENT;
    }
}
