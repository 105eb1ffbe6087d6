// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.realm;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Reads the tables of Payara's JDBC realm, with its properties, but never the password column. */
final class JdbcUsers implements UserStore {

    /** Finds a data source by its JNDI name. */
    interface DataSources {
        DataSource find(String name) throws NamingException;
    }

    private final Map<String, String> realm;
    private final DataSources dataSources;

    JdbcUsers(Map<String, String> realm, DataSources dataSources) {
        this.realm = realm;
        this.dataSources = dataSources;
    }

    @Override
    public Optional<List<String>> groupsOf(String user) throws NamingException, SQLException {
        String nameColumn = realm.get("user-name-column");
        try (Connection connection = connect()) {
            return select(connection, "1", realm.get("user-table"), nameColumn, user).isEmpty() ? Optional.empty()
                    : Optional.of(select(connection, realm.get("group-name-column"), realm.get("group-table"),
                            realm.getOrDefault("group-table-user-name-column", nameColumn), user));
        }
    }

    private Connection connect() throws NamingException, SQLException {
        DataSource source = dataSources.find(realm.get("datasource-jndi"));
        return realm.containsKey("db-user") && realm.containsKey("db-password")
                ? source.getConnection(realm.get("db-user"), realm.get("db-password")) : source.getConnection();
    }

    /** The names are the administrator's SQL. The realm does not quote them either, so a table can be a join. */
    private static List<String> select(Connection connection, String column, String table, String nameColumn,
            String user) throws SQLException {
        try (PreparedStatement query = connection
                .prepareStatement("SELECT " + column + " FROM " + table + " WHERE " + nameColumn + " = ?")) {
            query.setQueryTimeout(TIMEOUT_SECONDS);
            query.setString(1, user);
            List<String> values = new ArrayList<>();
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    values.add(String.valueOf(rows.getString(1)));
                    if (values.size() > MAX_GROUPS) {
                        throw new SQLException(table + " has more than " + MAX_GROUPS + " rows for one user");
                    }
                }
            }
            return values;
        }
    }
}
