// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a port is doing, as every view shows it. Those that most need attention come first. */
public enum Condition {
    /** No server runs it. Only a console knows that. */
    MISSING,
    /** No server runs it, because an adapter has not accepted its bean. Only a console knows that. */
    REFUSED,
    /** It is started and cannot deliver. */
    STALLED,
    STOPPED,
    HALF_OPEN,
    /** It waits for an outage to end. */
    PAUSED,
    /** It cannot read its queue, and tries again. */
    RECOVERING,
    /** The whole port waits at a failed message. */
    RETRYING,
    STARTING,
    STOPPING,
    /** Messages wait, or deliveries run, with no commit. Only a console knows that, as it sees all servers. */
    NOT_FLOWING,
    /** It delivers, but has a problem such as a hung delivery. */
    PROBLEM,
    /** It delivers, but some messages keep failing and will be moved. */
    FAILING,
    STARTED,
    /** Another consumer has its queue to itself. */
    STANDBY;

    /** Returns empty for a name that this release does not know. */
    public static Optional<Condition> named(String nameOrLabel) {
        String name = nameOrLabel.replace(' ', '_');
        return Stream.of(values()).filter(condition -> condition.name().equalsIgnoreCase(name)).findFirst();
    }

    /** Returns the name as people read it. The REST API and the fleet's table have it too, so it must not change. */
    public String label() {
        return name().charAt(0) + inSentence().substring(1);
    }

    public String inSentence() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    public boolean isHealthy() {
        return this == STARTED || this == STANDBY;
    }

    /** Returns whether the port takes a new message, or would if it had the queue. */
    public boolean delivers() {
        return isHealthy() || this == FAILING || this == PROBLEM;
    }

    /** Returns whether it is between two states. */
    public boolean isChanging() {
        return this == STARTING || this == STOPPING || this == HALF_OPEN;
    }

    /** Returns whether the port has closed its consumer until its next attempt. */
    public boolean awaitsAttempt() {
        return this == PAUSED || this == RETRYING || this == RECOVERING;
    }
}
