// SPDX-License-Identifier: Apache-2.0
package com.example.shop;

import jakarta.annotation.Resource;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Refuses a text until it ends with "geprüft", and then writes it to the file "booked". */
public class CheckingBean implements MessageListener {
    @Resource(name = "directory")
    private String directory;

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            if (!text.endsWith("geprüft")) {
                throw new IllegalArgumentException("nicht geprüft: " + message.getStringProperty("customer"));
            }
            Files.writeString(Path.of(directory, "booked"), text);
        } catch (JMSException | IOException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }
}
