// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop"),
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "FRAGILE"),
    @ActivationConfigProperty(propertyName = "queueName", propertyValue = "FRAGILE")})
public class FragileLedgerBean implements MessageListener {
    @Override
    public void onMessage(Message message) {
        Ledger.process(message);
    }
}
