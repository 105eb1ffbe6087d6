// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.relay;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;

/** Singletons that send while their server stops. */
public abstract class Farewell {
    public static final String QUEUE = "FAREWELLS";

    @Resource(lookup = "jms/xa")
    ConnectionFactory factory;

    void send(String text) {
        try (JMSContext context = factory.createContext()) {
            send(context, text);
        }
    }

    static void send(JMSContext context, String text) {
        context.createProducer().send(context.createQueue(QUEUE), text);
    }
}
