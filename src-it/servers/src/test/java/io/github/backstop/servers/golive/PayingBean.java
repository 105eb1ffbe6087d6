// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.golive;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.sql.DataSource;

/** Stores a payment. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "poisonExceptions", propertyValue = "java.lang.NumberFormatException")})
public class PayingBean implements MessageListener {
    @Resource(name = "jdbc/shop")
    private DataSource shop;

    @Override
    public void onMessage(Message message) {
        Rows.insert(shop, "payment", message);
    }
}
