// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.standard;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Has no annotation, so that a descriptor can declare it several times. Fails on "bad", and on "needs FILE" until that
 * file exists. Waits for it on "awaits FILE". Answers a request.
 */
public class ReaderBean implements MessageListener {
    @Override
    @SuppressWarnings("BanJNDI") // a constant name
    public void onMessage(Message message) {
        try {
            String body = message.getBody(String.class);
            while (body.startsWith("awaits ") && !Files.exists(Path.of(body.split(" ", 2)[1]))) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
            if (body.equals("bad") || (body.startsWith("needs ") && !Files.exists(Path.of(body.split(" ", 2)[1])))) {
                throw new IllegalArgumentException("a bad message");
            }
            if (message.getJMSReplyTo() != null) {
                try (JMSContext context = InitialContext.<ConnectionFactory>doLookup("jms/plain").createContext()) {
                    context.createProducer().send(message.getJMSReplyTo(), "answer");
                }
            }
        } catch (JMSException | NamingException e) {
            throw new IllegalStateException(e);
        }
    }
}
