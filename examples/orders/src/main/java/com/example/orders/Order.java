// SPDX-License-Identifier: Apache-2.0
package com.example.orders;

/** An order, which arrives as the text {@code id,item,quantity}. No record: the example also compiles for Java 8. */
final class Order {
    private final String id;
    private final String item;
    private final int quantity;

    private Order(String id, String item, int quantity) {
        this.id = id;
        this.item = item;
        this.quantity = quantity;
    }

    String id() {
        return id;
    }

    String item() {
        return item;
    }

    int quantity() {
        return quantity;
    }

    static Order parse(String text) {
        String[] fields = text.split(",", -1);
        if (fields.length != 3) {
            throw new IllegalArgumentException("expected id,item,quantity but found " + fields.length + " fields");
        }
        return new Order(fields[0].trim(), fields[1].trim(), Integer.parseInt(fields[2].trim()));
    }
}
