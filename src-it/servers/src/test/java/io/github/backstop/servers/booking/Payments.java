// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.ejb.EJBException;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** An application each of whose transactions writes an invoice and a payment, and sends a reply. */
public final class Payments {
    /** While this file is in the installation, the first order of a run waits between its two rows. */
    public static final String SLOW = "slow.hold";
    /** The timer deletes it, and books nothing more until the next start. */
    public static final String END_TIMER = "timer.end";
    /** If this file is in the installation, the application's start deletes it and books its text. */
    public static final String AT_START = "start.txt";
    private static final AtomicBoolean FIRST_ORDER = new AtomicBoolean(true);

    private Payments() { }

    static Path file(String name) {
        return Path.of(System.getenv("BACKSTOP_HOME"), name);
    }

    static void book(String text) {
        try {
            try (Connection shop = InitialContext.<DataSource>doLookup("jdbc/shop").getConnection()) {
                insert(shop, "invoice", text);
                boolean first = text.startsWith("order") && FIRST_ORDER.getAndSet(false);
                while (first && Files.exists(file(SLOW))) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
                }
                insert(shop, "payment", text);
            }
            if (text.startsWith("audited")) {
                try (Connection audit = InitialContext.<DataSource>doLookup("jdbc/audit").getConnection()) {
                    insert(audit, "seen", text);
                }
            }
            try (JMSContext jms = InitialContext.<ConnectionFactory>doLookup("jms/backstop").createContext()) {
                jms.createProducer().send(jms.createQueue("REPLIES"), text);
            }
        } catch (NamingException | SQLException e) {
            throw new EJBException(e);
        }
    }

    private static void insert(Connection connection, String table, String text) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("insert into " + table + " values (?)")) {
            insert.setString(1, text);
            insert.executeUpdate();
        }
    }
}
