// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.standard;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;

/** Awaits the reply of a bean of its own application, and then the test's word on whether its start succeeds. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class SlowSingleton {
    private static final long LIMIT_MILLIS = 600_000;

    @Resource(lookup = "jms/plain")
    ConnectionFactory factory;

    @PostConstruct
    void start() {
        try (JMSContext context = factory.createContext()) {
            Queue answers = context.createQueue("ANSWERS");
            context.createProducer().setJMSReplyTo(answers).send(context.createQueue("QUESTIONS"), "question");
            context.createConsumer(answers).receive(LIMIT_MILLIS);
            Queue outcome = context.createQueue("OUTCOME");
            if (context.createConsumer(outcome).receiveBody(String.class, LIMIT_MILLIS).equals("fail")) {
                throw new IllegalStateException("the schema could not be migrated");
            }
        }
    }
}
