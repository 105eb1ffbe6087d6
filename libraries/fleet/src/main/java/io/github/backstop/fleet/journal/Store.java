// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.sql.Connection;
import java.sql.SQLException;

/** A database product, and the way to its connections. A commit survives the end of this process. */
interface Store {

    /** Names the database for operators, without credentials. */
    String name();

    Connection connect() throws SQLException;

    /** Is told of each transaction that failed, after its connection has been closed. */
    default void failed(SQLException failure) { }

    /** Runs at the start of each transaction. */
    default void begin(Connection connection) throws SQLException { }

    /** Makes other servers wait with migrations and pruning until this transaction ends. */
    default void lock(Connection connection) throws SQLException { }

    /** Runs at each opening, once the tables exist. */
    default void tune(Connection connection) throws SQLException { }

    /** Makes unused space reusable, if the database does not do that itself. Call it about twice a minute. */
    default void compact() throws SQLException { }

    /** Lets go of the database. The next {@link #connect} opens it again. */
    default void release() { }

    /** Returns a store that refuses every connection for this reason. */
    static Store refusing(String reason) {
        return new Store() {
            @Override
            public String name() {
                return "none";
            }

            @Override
            public Connection connect() throws SQLException {
                throw new StoreException(reason);
            }
        };
    }
}
