// SPDX-License-Identifier: Apache-2.0
package example.orders;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.client.RestClient;

/** Prices, stores and confirms each order. An order whose number cannot be parsed is rolled back. */
@Component
class OrderListener {
    private final JdbcTemplate database;
    private final RestClient prices;

    OrderListener(JdbcTemplate database, @Value("${prices.url}") String prices) {
        this.database = database;
        this.prices = RestClient.create(prices);
    }

    @Transactional
    @JmsListener(destination = "ORDERS", concurrency = "${orders.concurrency}")
    @SendTo("CONFIRMATIONS")
    public String confirm(String order) {
        int number = Integer.parseInt(order);
        String price = prices.get().uri("/{number}", number).retrieve().body(String.class);
        // The database commits before MQ does, so after a crash an order that is stored can come again.
        database.update("insert into orders values (?, ?) on conflict do nothing", number, price);
        return "confirmed " + number;
    }
}
