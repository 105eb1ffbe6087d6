// SPDX-License-Identifier: Apache-2.0
package com.example.shop;

import jakarta.annotation.Resource;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.concurrent.locks.LockSupport;

/**
 * The application of the incident. It fails as a message's "fault" property says while the file "outage" exists, and
 * otherwise appends the order number to the file "booked". Files, because both must outlast a restart of the server.
 */
public class BookingBean implements MessageListener {

    @Resource(name = "directory")
    private String directory;

    @Override
    public void onMessage(Message message) {
        try {
            String order = message.getJMSCorrelationID();
            if (Files.exists(Path.of(directory, "outage"))) {
                switch (message.getStringProperty("fault")) {
                    case "database" -> book(order);
                    case "currency" -> convert();
                    case "customer" -> findCustomer(order);
                    case "hang" -> awaitEndOfOutage();
                    default -> { }
                }
            }
            Files.writeString(Path.of(directory, "booked"), order + "\n", StandardOpenOption.APPEND);
        } catch (JMSException | IOException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    private void awaitEndOfOutage() {
        while (Files.exists(Path.of(directory, "outage"))) {
            LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
        }
    }

    private static void book(String order) {
        throw new IllegalStateException("could not book " + order, new SQLException("connection pool exhausted"));
    }

    private static void convert() {
        throw new IllegalArgumentException("unknown currency XTS");
    }

    private static void findCustomer(String order) {
        throw new NoSuchElementException("no customer for " + order);
    }
}
