// SPDX-License-Identifier: Apache-2.0
package com.example.orders;

/** An order, which arrives as the text {@code id,item,quantity}. */
record Order(String id, String item, int quantity) {

    static Order parse(String text) {
        String[] fields = text.split(",", -1);
        if (fields.length != 3) {
            throw new IllegalArgumentException("expected id,item,quantity but found " + fields.length + " fields");
        }
        return new Order(fields[0].trim(), fields[1].trim(), Integer.parseInt(fields[2].trim()));
    }
}
