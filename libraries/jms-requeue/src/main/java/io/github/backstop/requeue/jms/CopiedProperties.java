// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.requeue.jms;

import io.github.backstop.platform.ProviderNames;
import jakarta.jms.Message;
import java.util.Optional;
import java.util.Set;

/** Decides which properties a copy gets, and under which names. */
final class CopiedProperties {
    /** The provider sets these for one delivery or for its transport of the body, and does so again for the copy. */
    private static final Set<String> OF_THE_ORIGINAL = Set.of("JMSXDeliveryCount", "JMSXUserID", "JMSXAppID",
            "JMSXProducerTXID", "JMSXConsumerTXID", "JMSXRcvTimestamp", "JMSXState", "JMSXGroupFirstForConsumer",
            "JMS_IBM_MsgToken", "_AMQ_LARGE_SIZE", "_AMQ_LARGE_COMPRESSED");

    /**
     * Artemis drops a message with a duplicate id that its address has seen, and an older one with the same last-value
     * key. The routes are those of a cluster. A resend must not restore any of them either.
     */
    private static final Set<String> ARTEMIS_ACTS_ON = Set.of("_AMQ_DUPL_ID", "_AMQ_BRIDGE_DUP", "_AMQ_LVQ_NAME",
            "_AMQ_ACK_ROUTE_TO", "_AMQ_SCALEDOWN_TO", "JMSXUserID");

    /** ActiveMQ's scheduler delays and repeats a message. Like Artemis, the broker names the sender in JMSXUserID. */
    private static final Set<String> ACTIVEMQ_ACTS_ON = Set.of("AMQ_SCHEDULED_DELAY", "AMQ_SCHEDULED_PERIOD",
            "AMQ_SCHEDULED_REPEAT", "AMQ_SCHEDULED_CRON", "JMSXUserID");

    private CopiedProperties() { }

    /** Empty if the copy is not to have it. */
    static Optional<String> nameIn(Message copy, String name) {
        if ((ProviderNames.isOfArtemis(copy) && ARTEMIS_ACTS_ON.contains(name))
                || (ProviderNames.isOfActiveMq(copy) && ACTIVEMQ_ACTS_ON.contains(name))) {
            return Optional.of("backstop_original" + (name.startsWith("_") ? "" : "_") + name);
        }
        return OF_THE_ORIGINAL.contains(name) ? Optional.empty() : Optional.of(name);
    }
}
