// SPDX-License-Identifier: Apache-2.0
package example.orders;

import org.springframework.jms.annotation.JmsListener;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.stereotype.Component;

/** Confirms each order. An order whose number cannot be parsed is rolled back. */
@Component
class OrderListener {

    @JmsListener(destination = "ORDERS")
    @SendTo("CONFIRMATIONS")
    String confirm(String order) {
        return "confirmed " + Integer.parseInt(order);
    }
}
