// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.rules.DestinationFacts;
import io.github.backstop.port.rules.Fact;
import io.github.backstop.port.rules.StartRules;
import io.github.backstop.port.verdict.PortMode;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;

/**
 * On a channel with SHARECNV(0), IBM's client falls back to JMS 1.1 and knows no selector on the backout count. A start
 * refuses what could deliver nothing without one, and warns otherwise.
 */
public final class MigrationMode {
    private static final String WHERE = " on a channel with SHARECNV(0), where IBM's client cannot select by backout "
            + "count; or give the channel SHARECNV(1) or more";

    private MigrationMode() { }

    public static void warn(String port, Connection connection) throws JMSException {
        if (isOn(connection)) {
            InboundLog.MIGRATION_MODE.log(port);
        }
    }

    /** For a consumer that finds even its new messages by their backout count. */
    public static void refuse(DeliveryLoop loop) throws JMSException {
        if (isOn(loop.connection())) {
            loop.activation.learnAndCheck(new CannotSelectByCount());
        }
    }

    private record CannotSelectByCount() implements Fact {
        @Override
        public void check(PortSettings settings, DestinationFacts known) {
            PortMode mode = known.mode(settings);
            if (mode.delaysMessages()) {
                throw StartRules.refused(settings, mode.isTimed() ? PortProperties.RETRY_FOR
                        : PortProperties.REDELIVERY_DELAY, "0 with a selector" + WHERE);
            }
        }
    }

    /** Returns whether the client has fallen back. */
    public static boolean isOn(Connection connection) throws JMSException {
        return connection.getMetaData().getJMSMajorVersion() < 2;
    }
}
