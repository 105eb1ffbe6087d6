// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Gets its messages from Backstop's marking browser. */
@MessageDriven(messageListenerInterface = MessageListener.class, activationConfig = {
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop"),
    @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/chaos"),
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "MARKING"),
    @ActivationConfigProperty(propertyName = "queueName", propertyValue = "MARKING"),
    @ActivationConfigProperty(propertyName = "engine", propertyValue = "BACKSTOP")})
public class MarkingBooking extends Booking { }
