// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.sql.Connection;
import java.sql.SQLException;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** A PostgreSQL database behind one of the server's data sources. Several servers may share it. */
final class PostgresStore implements Store {

    /** "BSTPJRNL" in ASCII. */
    private static final long ADVISORY_LOCK = 0x425354504a524e4cL;

    /** JNDI, or a test's stand-in. */
    interface Lookup {
        Object find(String name) throws NamingException;
    }

    private final String name;
    private final Lookup lookup;
    private volatile DataSource dataSource;

    PostgresStore(String name, Lookup lookup) {
        this.name = name;
        this.lookup = lookup;
    }

    @Override
    public String name() {
        return "data source " + name;
    }

    @Override
    public Connection connect() throws SQLException {
        DataSource known = dataSource;
        if (known == null) {
            known = find();
            dataSource = known;
        }
        return known.getConnection();
    }

    private DataSource find() throws SQLException {
        try {
            if (lookup.find(name) instanceof DataSource found) {
                return found;
            }
            throw new StoreException(name + " is not a JDBC data source");
        } catch (NamingException e) {
            throw new StoreException(name() + " was not found in JNDI: ", e, "");
        }
    }

    @Override
    public void begin(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        if (!product.equals("PostgreSQL")) {
            throw new StoreException(name() + " connects to " + product + ", but only PostgreSQL is supported");
        }
        // Open Liberty's default is REPEATABLE READ, which would hide what another server did while this one waited.
        Sql.execute(connection, "set transaction isolation level read committed; set local statement_timeout = '30s'");
    }

    @Override
    public void lock(Connection connection) throws SQLException {
        Sql.execute(connection, "select pg_advisory_xact_lock(" + ADVISORY_LOCK + ")");
    }

    @Override
    public void release() {
        dataSource = null;
    }
}
