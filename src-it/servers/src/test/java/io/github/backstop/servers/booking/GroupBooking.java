// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Gets its messages from every member of a group, and leaves poison to the port's mover. */
@MessageDriven(messageListenerInterface = MessageListener.class, activationConfig = {
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop"),
    @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/chaos"),
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "GROUP"),
    @ActivationConfigProperty(propertyName = "queueName", propertyValue = "MARKING"),
    @ActivationConfigProperty(propertyName = "readAllMembers", propertyValue = "true"),
    @ActivationConfigProperty(propertyName = "engine", propertyValue = "BACKSTOP")})
public class GroupBooking extends Booking { }
