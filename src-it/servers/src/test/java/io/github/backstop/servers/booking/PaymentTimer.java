// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJBException;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** XA transactions that no port begins. */
@Singleton
@Startup
public class PaymentTimer {
    private boolean ended;

    @PostConstruct
    void start() {
        Path file = Payments.file(Payments.AT_START);
        try {
            if (Files.exists(file)) {
                String text = Files.readString(file);
                Files.delete(file);
                Payments.book(text);
            }
        } catch (IOException e) {
            throw new EJBException(e);
        }
    }

    /** Micro's persistent timers need Hazelcast. */
    @Schedule(hour = "*", minute = "*", second = "*/5", persistent = false)
    void tick() {
        ended |= Payments.file(Payments.END_TIMER).toFile().delete();
        if (!ended) {
            Payments.book("timer " + UUID.randomUUID());
        }
    }
}
