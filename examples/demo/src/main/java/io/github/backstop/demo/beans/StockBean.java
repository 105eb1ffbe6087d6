// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo.beans;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.nio.charset.Charset;

/** Saves a mainframe's stock records: an EBCDIC item number, then a binary quantity. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "LP.STOCK"),
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "STOCK"),
    @ActivationConfigProperty(propertyName = "maximumRetries", propertyValue = "5")})
public class StockBean implements MessageListener {

    private static final int ITEM_LENGTH = 8;

    @Override
    public void onMessage(Message message) {
        try {
            String item = new String(message.getBody(byte[].class), 0, ITEM_LENGTH, Charset.forName("IBM037"));
            ShopDatabase.save("the stock of " + item);
        } catch (JMSException e) {
            throw new IllegalArgumentException("a stock record must be a bytes message", e);
        }
    }
}
