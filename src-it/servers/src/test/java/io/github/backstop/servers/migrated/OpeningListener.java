// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.migrated;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/** Sends one message through the references of a web module. */
@WebListener
public class OpeningListener implements ServletContextListener {

    @Resource(name = "jms/factory")
    private ConnectionFactory factory;

    @Resource(name = "jms/answers")
    private Queue answers;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(answers, "OPEN");
        }
    }
}
