// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.rules.DestinationFacts;
import io.github.backstop.port.rules.Fact;
import io.github.backstop.port.rules.StartRules;
import io.github.backstop.port.verdict.EngineChoice;

/**
 * What a probe has found out about a port's destination.
 *
 * @param exclusive whether a JMS consumer locks all others out: NOSHARE or DEFSOPT(EXCL)
 * @param byId      whether messages can be got by MsgId, which a z/OS shared queue allows only with INDXTYPE(MSGID)
 */
public record QueueAccess(String queue, boolean exclusive, boolean byId) {

    static final QueueAccess UNRESTRICTED = new QueueAccess("", false, true);

    /**
     * Refuses several sessions that would each open an exclusive queue.
     *
     * @param alwaysReceives whether they do so with any settings, and not only with the port's own consumer
     */
    record Sharing(QueueAccess access, boolean alwaysReceives) implements Fact {
        @Override
        public void check(PortSettings settings, DestinationFacts known) {
            if (access.exclusive && settings.maximumSessions() > 1
                    && (alwaysReceives || EngineChoice.of(settings).consuming())) {
                throw StartRules.refused(settings, PortProperties.MAXIMUM_SESSIONS, "1, because the queue admits one "
                        + "consumer at a time; or " + access.alter("SHARE DEFSOPT(SHARED)"));
            }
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
