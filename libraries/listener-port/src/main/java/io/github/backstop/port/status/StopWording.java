// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import io.github.backstop.platform.recovery.RefusedPrepares;

/** The words that mark a kind of stop in its reason. Saved states have them, so they must not change. */
public final class StopWording {
    /** Ends a refusal's cures that need the application's restart. A cure that does not follows it. */
    public static final String RESTART_OR = ", and restart the application; or ";
    private static final String ALL_SERVERS = " stopped it on all servers";

    private StopWording() { }

    /** In a stop that a release up to 0.7.0 has saved, only these words mark a stop of all servers. */
    public static String ofAllServers(String operator) {
        return operator + ALL_SERVERS;
    }

    /** For an operator's stop that comes without a scope. */
    public static boolean isOfAllServers(String reason) {
        return reason.endsWith(ALL_SERVERS);
    }

    public static boolean cannotRecover(String reason) {
        return reason.startsWith(RefusedPrepares.CANNOT_RECOVER);
    }

    /** Returns whether a refusal says by itself what to correct, and that this needs a restart. */
    public static boolean offersRestart(String reason) {
        return reason.contains(RESTART_OR);
    }
}
