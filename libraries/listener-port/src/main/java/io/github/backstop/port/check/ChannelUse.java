// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.config.RequeueEngine;
import io.github.backstop.port.config.StopScope;
import io.github.backstop.port.verdict.EngineChoice;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RequeueRule;

/**
 * What one port takes of its channel while all its sessions are busy.
 *
 * @param channel      names the address and the channel, and is equal for ports that use the same
 * @param user         ports with the same user share their connections for moves and checks
 * @param sharesSocket whether the client may put several connections on one channel instance
 */
public record ChannelUse(String channel, String user, int connections, boolean sharesSocket) {

    /** A connection, a session that listens for stops, and one that publishes them. */
    private static final int CONTROL_CONNECTIONS = 3;

    /** Who finds the port's messages. */
    public enum Consumer {
        IBM, BACKSTOP, NON_ASF;

        /**
         * Returns the one that a port on a shareable queue will use, unless it has a nonASFTimeout.
         *
         * @param queue its BOTHRESH and BOQNAME
         */
        public static Consumer expected(PortSettings settings, boolean transacted, RequeueRule queue) {
            if (EngineChoice.replacesClient(settings, queue)) {
                return BACKSTOP;
            }
            PortMode mode = PortMode.requested(settings);
            boolean waitsAsAWhole = mode.isOrdered() && transacted
                    && settings.messageRetention() && settings.engine() == RequeueEngine.AUTO;
            return mode.engine().consuming() && !waitsAsAWhole ? BACKSTOP : IBM;
        }
    }

    /** Counts as docs/reference/tuning.md does. IBM's client connects once for each JMS connection and session. */
    public static int connections(PortSettings settings, Consumer consumer) {
        int sessions = settings.maximumSessions();
        int forStops = settings.stopScope() == StopScope.CLUSTER ? CONTROL_CONNECTIONS : 0;
        return forStops + switch (consumer) {
            case BACKSTOP -> sessions + 2;
            case IBM, NON_ASF -> sessions + 1;
        };
    }

    /** The adapter and the console share no class, so it crosses JMX as strings. */
    public String[] toRow() {
        return new String[] {channel, user, String.valueOf(connections), String.valueOf(sharesSocket)};
    }

    public static ChannelUse ofRow(String[] row) {
        return new ChannelUse(row[0], row[1], Integer.parseInt(row[2]), Boolean.parseBoolean(row[3]));
    }
}
