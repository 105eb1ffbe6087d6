// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.port.settings.InvalidPropertyException;
import io.github.backstop.port.settings.PortProperties;

/**
 * What a probe has found out about a port's destination.
 *
 * @param exclusive whether a JMS consumer locks all others out: NOSHARE or DEFSOPT(EXCL)
 * @param byId      whether messages can be got by MsgId, which a z/OS shared queue allows only with INDXTYPE(MSGID)
 */
public record QueueAccess(String queue, boolean exclusive, boolean byId) {

    static final QueueAccess UNRESTRICTED = new QueueAccess("", false, true);

    /** Refuses several sessions that would each open an exclusive queue. */
    public void requireConsumers(int sessions) {
        if (exclusive && sessions > 1) {
            throw new InvalidPropertyException(PortProperties.MAXIMUM_SESSIONS.name(), String.valueOf(sessions),
                    "1, because the queue admits one consumer at a time; or " + alter("SHARE DEFSOPT(SHARED)"));
        }
    }

    /** Returns the refusal of a queue that lacks the attributes. */
    public InvalidPropertyException refusal(String why, String attributes) {
        return InvalidPropertyException.because("destination", queue, why + "; " + alter(attributes));
    }

    private String alter(String attributes) {
        return "ALTER QLOCAL('" + queue + "') " + attributes + " (for an alias, alter its target)";
    }
}
