// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.migrated;

import com.ibm.mq.MQMessage;
import com.ibm.mq.jakarta.jms.MQQueue;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Does what WebSphere allows and a new server does not by itself. No binding names it. */
@Singleton
@Startup
public class IdiomsBean {
    @Resource(lookup = "jms/OrdersQCF")
    private ConnectionFactory factory;
    @Inject
    private BeanManager injected;

    @PostConstruct
    void report() {
        try (JMSContext context = factory.createContext()) {
            MQQueue replies = (MQQueue) new InitialContext().lookup("jms/OrderReplies");
            MQQueue created = (MQQueue) context.createQueue("CREATED");
            context.createProducer().send(replies, String.join(" ", "IDIOMS", replies.getBaseQueueName(),
                    created.getBaseQueueName(), new MQMessage().getClass().getName(), "" + (injected != null)));
        } catch (NamingException failed) {
            throw new EJBException(failed);
        }
    }
}
