// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.naming.NamingException;

/** Sends a message's text once a transaction has committed. The text names the pool, and then the circumstances. */
public class AfterCommitBean implements MessageListener {

    public static final String SENT = "AFTER.COMMIT";
    /** Gets what is sent inside the transaction. */
    public static final String EARLIER = "AFTER.EARLIER";

    private final Map<Pool, JMSContext> kept = new EnumMap<>(Pool.class);
    private final List<JMSContext> held = new ArrayList<>();
    @Resource
    private MessageDrivenContext container;
    @EJB
    private AfterCommitEjb ejb;

    @Override
    public void onMessage(Message message) {
        try {
            String text = message.getBody(String.class);
            if (text.equals("close")) {
                close();
            } else if (text.startsWith("hold ")) {
                hold(Pool.valueOf(text.split(" ")[1]).kept(), Integer.parseInt(text.split(" ")[2]));
            } else if (!message.getJMSRedelivered()) {
                play(text);
            }
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }

    /** On another thread, so that no transaction of this bean shares these connections. */
    private void hold(ConnectionFactory factory, int count) throws InterruptedException {
        Runnable opening = () -> Stream.generate(factory::createContext).limit(count).forEach(held::add);
        Thread thread = new Thread(null, opening, "holder", 0, false);
        thread.start();
        thread.join(180_000);
        if (thread.isAlive()) {
            throw new IllegalStateException("the pool has not given " + count + " connections");
        }
    }

    private void play(String text) throws Exception {
        List<String> words = List.of(text.split(" "));
        Pool pool = Pool.valueOf(words.get(0));
        ConnectionFactory factory = pool.kept();
        JMSContext session = words.contains("kept") ? kept.computeIfAbsent(pool, any -> factory.createContext()) : null;
        Runnable late = session == null ? () -> sendAnew(factory, SENT, text) : () -> send(session, SENT, text);
        Runnable work = () -> {
            if (words.contains("also-inside")) {
                sendAnew(factory, EARLIER, text);
            } else if (words.contains("closed-late") || words.contains("left-open")) {
                JMSContext open = factory.createContext();
                send(open, EARLIER, text);
                if (words.contains("closed-late")) {
                    register(open::close, false); // as the server closes an injected context
                }
            }
            register(late, words.contains("observer"));
        };
        if (words.contains("nested")) {
            ejb.runInNewTransaction(work);
        } else if (words.contains("own")) {
            container.getUserTransaction().begin();
            work.run();
            if (words.contains("rolled-back")) {
                container.getUserTransaction().rollback();
            } else {
                container.getUserTransaction().commit();
            }
        } else {
            work.run();
        }
        if (words.contains("fail")) {
            throw new IllegalArgumentException(Ending.PLANNED);
        }
    }

    private void register(Runnable late, boolean asObserver) {
        if (asObserver) {
            ejb.fire(late);
            return;
        }
        try {
            new Callback(() -> { }, late).register();
        } catch (NamingException e) {
            throw new EJBException(e);
        }
    }

    private static void sendAnew(ConnectionFactory factory, String queue, String text) {
        try (JMSContext fresh = factory.createContext()) {
            send(fresh, queue, text);
        }
    }

    private static void send(JMSContext context, String queue, String text) {
        context.createProducer().send(context.createQueue(queue), text);
    }

    @PreDestroy
    void close() {
        kept.values().forEach(JMSContext::close);
        kept.clear();
        held.forEach(JMSContext::close);
        held.clear();
    }
}
