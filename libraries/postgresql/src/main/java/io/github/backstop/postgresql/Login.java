// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Objects;

/** How a connection reached its database, and where its decisions are saved. */
record Login(String url, String user, String password, DecisionFiles files) {
    /** The last value in a URL applies. Without these a silent database would hold the retries for ever. */
    private static final String TIMEOUTS = "connectTimeout=10&socketTimeout=30";

    /** Returns the hosts and the database's name, without the parameters, which can hold secrets. */
    String database() {
        int parameters = url.indexOf('?');
        return parameters < 0 ? url : url.substring(0, parameters);
    }

    String userName() {
        return Objects.requireNonNullElse(user, "");
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(url + (url.contains("?") ? "&" : "?") + TIMEOUTS, user, password);
    }

    @Override
    public String toString() {
        return userName() + " at " + database();
    }
}
