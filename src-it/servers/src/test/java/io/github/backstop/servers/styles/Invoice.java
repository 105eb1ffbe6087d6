// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.styles;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.UUID;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** The row of a message. Its id is new in each delivery, so that a second row shows and does not fail. */
@Entity
public class Invoice {

    /** A message that ends in this word violates the primary key as soon as its row is written. */
    public static final String DUPLICATE = "duplicate";
    /** A message that ends in this word violates a foreign key, which is checked only at the commit. */
    public static final String ORPHAN = "orphan";
    /** With JDBC, a message that ends in this word ends its own connection, as an outage would. */
    public static final String FATAL = "fatal";

    @Id
    private String id;
    private String body;
    private String customer;

    protected Invoice() { }

    Invoice(String body) {
        this.body = body;
        id = body.endsWith(DUPLICATE) ? "taken" : UUID.randomUUID().toString();
        customer = body.endsWith(ORPHAN) ? "nobody" : "known";
    }

    void insert() throws NamingException, SQLException {
        try (Connection connection = InitialContext.<DataSource>doLookup("jdbc/shop").getConnection();
                PreparedStatement insert = connection.prepareStatement("insert into invoice select ?, ?, ?"
                        + (body.endsWith(FATAL) ? " where pg_terminate_backend(pg_backend_pid())" : ""))) {
            insert.setString(1, id);
            insert.setString(2, body);
            insert.setString(3, customer);
            insert.executeUpdate();
        }
    }
}
