// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo;

import io.github.backstop.demo.queues.SampleMessage;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;

/** The messages of the demo's incident; the same in every run. */
final class ShopMessages {

    private static final List<String> CUSTOMERS =
            List.of("Nordlicht Bürobedarf", "Harbour Cycles", "Café Méridien", "青空商店", "Prairie Tools");
    private static final List<String> COUNTRIES = List.of("DE", "GB", "FR", "JP", "US");

    private ShopMessages() { }

    static SampleMessage booking(int number, String currency) {
        int customer = number % CUSTOMERS.size();
        int quantity = 1 + number % 4;
        return new SampleMessage.Text("ORD-" + number, Map.of("country", COUNTRIES.get(customer), "source", "web"), """
                {"order":"ORD-%s","customer":{"name":"%s","country":"%s"},"currency":"%s","total":%s.00,\
                "lines":[{"item":"SKU-%s","quantity":%s,"price":49.00}]}""".formatted(number, CUSTOMERS.get(customer),
                COUNTRIES.get(customer), currency, 49 * quantity, 4400 + number % 9, quantity));
    }

    static SampleMessage declaration(int number, String shipped) {
        return new SampleMessage.Text("ORD-" + number, Map.of("source", "carrier"), """
                <?xml version="1.0"?><declaration order="ORD-%s" shipped="%s"><consignee>%s</consignee>\
                <goods tariff="8471.60"><description>Keyboards</description><weight unit="kg">%s</weight></goods>\
                </declaration>""".formatted(number, shipped, CUSTOMERS.get(number % CUSTOMERS.size()), 2 + number % 7));
    }

    static SampleMessage stock(int item) {
        byte[] text = ("SKU-" + item + "ROTTERDAM DOCK 4    ").getBytes(Charset.forName("IBM037"));
        return new SampleMessage.Bytes("SKU-" + item, Map.of("source", "mainframe"),
                ByteBuffer.allocate(text.length + Integer.BYTES).put(text).putInt(item % 97));
    }
}
