// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.platform.recovery.Orphans;
import java.time.Instant;
import java.util.List;

/**
 * A server of the fleet.
 *
 * @param id      new at each start of its console
 * @param orphans what its recovery has left
 */
public record FleetServer(String id, String name, Presence presence, Instant lastSeen, Releases releases,
        List<Orphans> orphans) {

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

    /** Only Spring Boot joins without a console, and its ports take part in no two-phase commit. */
    public boolean mayUseXa() {
        return !releases.console().equals(Releases.NONE);
    }

    /** Returns those that fell silent, and whose names have not been seen since. */
    public static List<FleetServer> gone(List<FleetServer> all) {
        return all.stream().filter(one -> one.presence == Presence.GONE && all.stream()
                .noneMatch(later -> later.name.equals(one.name) && later.lastSeen.isAfter(one.lastSeen))).toList();
    }
}
