// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.inflow;

import org.apache.activemq.command.ActiveMQMessage;

/** A message whose provider answers at once: what is measured is not how it finds its headers. */
final class NumberedMessage extends ActiveMQMessage {

    private final String id;

    NumberedMessage(int number, boolean ibmId) {
        id = String.format(ibmId ? "ID:414d5120514d3120202020202020202000000000%08x"
                : "ID:broker-40001-1760000000000-1:1:1:1:%d", number);
    }

    @Override
    public String getJMSMessageID() {
        return id;
    }

    @Override
    public boolean getJMSRedelivered() {
        return false;
    }

    @Override
    public boolean propertyExists(String name) {
        return "JMSXDeliveryCount".equals(name);
    }

    @Override
    public int getIntProperty(String name) {
        return 1;
    }
}
