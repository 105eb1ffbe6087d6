// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/** Writes a row and sends a reply for each message, unless it is told to wait for a service that never answers. */
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "listenerPortJndi", propertyValue = "lp/orders"),
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop")})
public class WaitingBean implements MessageListener {

    /** The delivery that finds this file in the server's working directory deletes it, and hangs past any test. */
    public static final String HANG = "hang";
    public static final String REPLIES = "REPLIES";

    private static final long LONGEST_HANG_MINUTES = 30;

    @Resource(lookup = "jdbc/shop")
    private DataSource shop;

    @Resource(lookup = "jms/backstop")
    private ConnectionFactory factory;

    @Override
    public void onMessage(Message message) {
        try {
            if (Files.deleteIfExists(Path.of(HANG))) {
                new CompletableFuture<Void>().orTimeout(LONGEST_HANG_MINUTES, TimeUnit.MINUTES).join();
            }
            book(message.getBody(String.class));
        } catch (IOException | JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }

    private void book(String order) throws SQLException {
        try (Connection connection = shop.getConnection(); JMSContext jms = factory.createContext();
                PreparedStatement insert = connection.prepareStatement("insert into invoice (body) values (?)")) {
            insert.setString(1, order);
            insert.executeUpdate();
            jms.createProducer().send(jms.createQueue(REPLIES), order);
        }
    }
}
