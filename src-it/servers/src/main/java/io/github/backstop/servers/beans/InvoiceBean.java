// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.beans;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;
import java.nio.file.Files;
import java.nio.file.Path;

/** Has its poison moved before the port would stop. */
@MessageDriven(messageListenerInterface = MessageListener.class, activationConfig = {
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop"),
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "LP.INVOICES"),
    @ActivationConfigProperty(propertyName = "maximumRetries", propertyValue = "5"),
    @ActivationConfigProperty(propertyName = "queueName", propertyValue = "INVOICES")})
public class InvoiceBean extends ScriptedBean {

    /** Fails on "ANYTHING needs FILE" until the file exists, like an outage that ends. */
    @Override
    void work(String text) {
        String[] parts = text.split(" needs ", 2);
        if (parts.length == 2 && !Files.exists(Path.of(parts[1]))) {
            throw new IllegalStateException("the ledger is closed");
        }
    }
}
