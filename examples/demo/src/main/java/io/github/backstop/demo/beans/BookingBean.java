// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo.beans;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.util.Set;

/** Books JSON orders. An unknown currency always fails; any other order fails while the database is down. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "LP.BOOKINGS"),
    @ActivationConfigProperty(propertyName = "destination", propertyValue = "BOOKINGS"),
    @ActivationConfigProperty(propertyName = "maximumRetries", propertyValue = "5")})
public class BookingBean implements MessageListener {

    @Override
    public void onMessage(Message message) {
        try (JsonReader reader = Json.createReader(new StringReader(SampleWork.text(message)))) {
            JsonObject order = reader.readObject();
            checkCurrency(order);
            ShopDatabase.save("order " + order.getString("order"));
        }
    }

    private static void checkCurrency(JsonObject order) {
        String currency = order.getString("currency");
        if (!Set.of("EUR", "GBP", "USD").contains(currency)) {
            throw new IllegalArgumentException("unknown currency " + currency + " in " + order.getString("order"));
        }
    }
}
