// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Gets its messages from IBM's connection consumer. */
@MessageDriven(messageListenerInterface = MessageListener.class, activationConfig = {
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop"),
    @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/chaos"),
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "ASF"),
    @ActivationConfigProperty(propertyName = "queueName", propertyValue = "ASF"),
    @ActivationConfigProperty(propertyName = "engine", propertyValue = "IBM")})
public class AsfBooking extends Booking { }
