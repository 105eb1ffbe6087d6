// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.golive;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.sql.DataSource;

/** A durable subscriber that stores a price. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Topic"),
    @ActivationConfigProperty(propertyName = "subscriptionDurability", propertyValue = "Durable")})
public class PricingBean implements MessageListener {
    @Resource(name = "jdbc/shop")
    private DataSource shop;

    @Override
    public void onMessage(Message message) {
        Rows.insert(shop, "price", message);
    }
}
