// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo.beans;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Saves parcels. Its port pauses while the database is down; the pauses are short, so that the demo is. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "LP.PARCELS"),
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "PARCELS"),
    @ActivationConfigProperty(propertyName = "maximumRetries", propertyValue = "5"),
    @ActivationConfigProperty(propertyName = "outageDetection", propertyValue = "true"),
    @ActivationConfigProperty(propertyName = "outagePause", propertyValue = "1")})
public class ParcelBean implements MessageListener {
    @EJB
    private DeliveryNews news;

    @Override
    public void onMessage(Message message) {
        String text = SampleWork.text(message);
        ShopDatabase.save(text);
        news.tell("ParcelBean", text, SampleWork.deliveryCount(message), "succeeds");
    }
}
