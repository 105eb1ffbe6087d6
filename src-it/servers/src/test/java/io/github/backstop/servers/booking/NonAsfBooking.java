// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Gets its messages from a blocking receive. */
@MessageDriven(messageListenerInterface = MessageListener.class, activationConfig = {
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop"),
    @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/chaos"),
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "NONASF"),
    @ActivationConfigProperty(propertyName = "queueName", propertyValue = "NONASF"),
    @ActivationConfigProperty(propertyName = "nonASFTimeout", propertyValue = "2000")})
public class NonAsfBooking extends Booking { }
