// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Keeps a session of each pool, and has no {@code @PreDestroy}. Each sends its pool's name once per deployment. */
@Singleton
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class CarelessSingleton {

    public static final String NOTICES = "NOTICES";
    public static final String EMPTY = "EMPTY";
    public static final List<String> POOLS = List.of("sending", "reading", "plain");

    private final Map<String, JMSContext> contexts = new HashMap<>();

    /** Stands for a servlet's request. */
    @Singleton
    @Startup
    public static class Caller {
        @EJB
        private CarelessSingleton singleton;

        @PostConstruct
        void call() {
            singleton.send();
        }
    }

    @PostConstruct
    void open() {
        for (String pool : POOLS) {
            try {
                contexts.put(pool, InitialContext.<ConnectionFactory>doLookup("jms/" + pool).createContext());
            } catch (NamingException | RuntimeException e) { // the other pools are judged all the same
                Logger.getLogger(getClass().getName()).log(Level.WARNING, pool, e);
            }
        }
    }

    public void send() {
        contexts.forEach((pool, context) -> {
            if (pool.equals("reading")) {
                context.createConsumer(context.createQueue(EMPTY)).receiveNoWait();
            }
            context.createProducer().send(context.createQueue(NOTICES), pool);
        });
    }
}
