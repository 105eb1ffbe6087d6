// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.connector.SubscriptionTerms;
import io.github.backstop.ra.config.AdapterProperties;

/**
 * The durable subscription that a port is about to open.
 *
 * @param clientId empty if it has none
 * @param shared   whether other consumers may have it open at the same time
 */
public record WantedSubscription(String clientId, String name, boolean shared, SubscriptionTerms terms) {

    /**
     * Returns the refusal to replace a subscription with other terms.
     *
     * @param backlog  what would be deleted
     * @param giveItUp how an operator agrees to that
     */
    public InvalidPropertyException refusal(SubscriptionTerms present, String backlog, String giveItUp) {
        return InvalidPropertyException.because(AdapterProperties.SUBSCRIPTION_NAME.name(), name,
                "that subscription has " + present.describeBeside(terms) + ", and a change would delete " + backlog
                        + "; go back to those values, use a new subscriptionName, or " + giveItUp);
    }
}
