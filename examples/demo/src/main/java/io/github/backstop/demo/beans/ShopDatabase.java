// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo.beans;

import java.sql.SQLTransientConnectionException;

/** Stands in for a database that the demo can take down. */
public final class ShopDatabase {

    /** A system property, because the demo and the beans share a JVM but no classes. */
    public static final String DOWN = "backstop.demo.databaseDown";

    private ShopDatabase() { }

    static void save(String what) {
        if (Boolean.getBoolean(DOWN)) {
            throw new IllegalStateException("could not save " + what,
                    new SQLTransientConnectionException("no connection to shop-db is available", "08001"));
        }
    }
}
