// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.naming.NamingException;

/** Keeps a non-durable subscriber while other sessions publish. A message names the pool, and then the steps. */
public class SubscribingBean implements MessageListener {

    /** Precedes a message and its exception in the server's output. */
    public static final String FAILED = "subscriber failed: ";
    private static final String TOPIC = "neighbours";

    @Resource
    private MessageDrivenContext container;
    @EJB
    private SingletonEjb singleton;
    private JMSContext sending;
    private JMSContext subscribing;
    private JMSConsumer subscriber;

    @Override
    public void onMessage(Message message) {
        String text = "";
        try {
            text = message.getBody(String.class);
            List<String> words = List.of(text.split(" "));
            ConnectionFactory factory = Pool.valueOf(words.get(0)).kept();
            if (!message.getJMSRedelivered()) {
                words.stream().skip(1).forEach(step -> take(step, factory));
            } else if (!words.contains("doomed")) {
                throw new IllegalStateException("redelivered");
            }
        } catch (JMSException | NamingException | RuntimeException e) {
            System.out.println(FAILED + text + ": " + e);
        }
    }

    private void take(String step, ConnectionFactory factory) {
        switch (step) {
            case "subscribe" -> {
                subscribing = factory.createContext();
                subscriber = subscribing.createConsumer(subscribing.createTopic(TOPIC));
            }
            case "receive" -> Objects.requireNonNull(subscriber.receiveNoWait(), "no publication");
            case "kept" -> {
                sending = Objects.requireNonNullElseGet(sending, factory::createContext);
                publish(sending);
            }
            case "fresh" -> {
                try (JMSContext fresh = factory.createContext()) {
                    publish(fresh);
                }
            }
            case "nested-kept", "nested-fresh" -> singleton.run(() -> take(step.replace("nested-", ""), factory));
            case "doomed" -> publishInVain();
            case "close" -> {
                Stream.of(sending, subscribing).filter(Objects::nonNull).forEach(JMSContext::close);
                sending = null;
            }
            default -> throw new IllegalArgumentException(step);
        }
    }

    private void publishInVain() {
        container.setRollbackOnly();
        try {
            publish(subscribing);
        } catch (JMSRuntimeException ignored) {
            // the publication would have been rolled back
        }
    }

    private static void publish(JMSContext context) {
        context.createProducer().send(context.createTopic(TOPIC), "published");
    }
}
