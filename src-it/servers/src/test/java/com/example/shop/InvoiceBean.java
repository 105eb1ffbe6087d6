// SPDX-License-Identifier: Apache-2.0
package com.example.shop;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The bean of the guide. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop"),
    @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/orders")})
public class InvoiceBean implements MessageListener {
    @Resource(lookup = "jdbc/shop")
    DataSource shop;

    @Override
    public void onMessage(Message message) {
        try (var connection = shop.getConnection();
                var insert = connection.prepareStatement("insert into invoice(body) values (?)")) {
            insert.setString(1, message.getBody(String.class));
            insert.executeUpdate();
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
