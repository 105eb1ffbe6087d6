// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.relay;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** Singletons that send while their server stops. */
public abstract class Farewell {
    public static final String QUEUE = "FAREWELLS";
    /** In the server's working directory. */
    public static final String ADAPTER_GONE = "adapter-gone";

    @Resource(lookup = "jms/xa")
    ConnectionFactory factory;

    /** Liberty ends the adapter beside the applications, so either can be first. This makes it the adapter. */
    static void outliveTheAdapter() {
        while (!Files.exists(Path.of(ADAPTER_GONE))) {
            LockSupport.parkNanos(10_000_000);
        }
    }

    void send(String text) {
        try (JMSContext context = factory.createContext()) {
            send(context, text);
        }
    }

    static void send(JMSContext context, String text) {
        context.createProducer().send(context.createQueue(QUEUE), text);
    }
}
