// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import com.ibm.mq.jakarta.jms.MQQueue;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.support.JmsUtils;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Does what a message says in its first delivery. A later delivery only writes a row and replies, so that the outcome
 * does not depend on a limit for retries. Each row and reply names its message, call and step.
 */
final class SequenceListener {

    enum Container {
        JMS_MANAGER, DATABASE_MANAGER, TRANSACTED, CACHED_SESSION, CLIENT, AUTO;

        boolean isTransacted() {
            return compareTo(CLIENT) < 0;
        }

        /** Whether Spring's container keeps one session, so that a listener can keep it too. */
        boolean keepsSession() {
            return this == TRANSACTED || !isTransacted();
        }

        boolean suitsConservative() {
            return compareTo(TRANSACTED) <= 0;
        }
    }

    /** Like the key of a routing data source that nobody clears. It decides whose rows a thread writes. */
    private static final ThreadLocal<String> ROUTE = new ThreadLocal<>();
    private static final ThreadLocal<Runnable> ERROR_HANDLER = new ThreadLocal<>();

    final Container container;
    final int sessions;
    final Map<Integer, Integer> calls = new ConcurrentHashMap<>();
    /** For each message, the rows of the manual that its steps have touched. */
    final Map<Integer, Set<String>> stated = new ConcurrentHashMap<>();
    private final ConnectionFactory connections;
    private final JdbcTemplate database;
    private final JdbcTransactionManager manager;
    // guarded by this
    private final Map<String, MessageProducer> keptProducers = new HashMap<>();
    private Session keptSession;

    SequenceListener(Container container, int sessions, ConnectionFactory connections, JdbcTemplate database) {
        this.container = container;
        this.sessions = sessions;
        this.connections = connections;
        this.database = database;
        manager = new JdbcTransactionManager(database.getDataSource());
    }

    String queue() {
        return container + "." + sessions;
    }

    DefaultJmsListenerContainerFactory containers() {
        return Site.containers(connections, factory -> {
            factory.setConcurrency(sessions + "-" + sessions);
            factory.setSessionTransacted(container.isTransacted());
            factory.setRecoveryInterval(10L);
            factory.setErrorHandler(failure -> ERROR_HANDLER.get().run());
            switch (container) {
                case JMS_MANAGER -> factory.setTransactionManager(new JmsTransactionManager(connections));
                case DATABASE_MANAGER -> factory.setTransactionManager(manager);
                case CACHED_SESSION -> {
                    factory.setTransactionManager(manager);
                    factory.setCacheLevelName("CACHE_CONSUMER");
                }
                case CLIENT -> factory.setSessionAcknowledgeMode(Session.CLIENT_ACKNOWLEDGE);
                default -> factory.setSessionAcknowledgeMode(Session.AUTO_ACKNOWLEDGE);
            }
        });
    }

    public String receive(TextMessage message, Session session) throws JMSException {
        if (ROUTE.get() == null) {
            ROUTE.set(queue());
        }
        ERROR_HANDLER.set(() -> { });
        int number = message.getIntProperty("number");
        int count = calls.merge(number, 1, Integer::sum);
        Call call = new Call(message, session, number, count);
        String steps = count == 1 ? message.getText() : "ROW";
        call.read(Stream.of(steps.split(" ")).map(Step::valueOf).toList().listIterator()).run();
        call.returned = true;
        return call.name + " returned";
    }

    private synchronized Session keptSession(Session given) {
        if (keptSession == null || !container.keepsSession()) {
            keptSession = given;
        }
        return keptSession;
    }

    private synchronized MessageProducer keptProducer(Session given, Destination to) throws JMSException {
        if (!keptProducers.containsKey(to.toString()) || !container.keepsSession()) {
            keptProducers.put(to.toString(), withPriority(given.createProducer(to), 6));
        }
        return keptProducers.get(to.toString());
    }

    private static MessageProducer withPriority(MessageProducer producer, int priority) throws JMSException {
        producer.setPriority(priority);
        return producer;
    }

    private final class Call {
        private final TextMessage message;
        private final Session session;
        private final String name;
        private final Set<String> touched;
        private boolean full;
        private boolean settled;
        private boolean beganJmsTransaction;
        private boolean inHandler;
        private boolean returned;
        private boolean afterDatabase;

        Call(TextMessage message, Session session, int number, int count) {
            this.message = message;
            this.session = session;
            name = number + " call " + count;
            touched = stated.computeIfAbsent(number, any -> ConcurrentHashMap.newKeySet());
            noteIf(container == Container.AUTO && count > 1, StatedDifference.AUTO_FAILS);
            if (TransactionSynchronizationManager.isSynchronizationActive()) {
                TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void beforeCompletion() {
                        afterDatabase = true;
                    }

                    @Override
                    public void afterCompletion(int status) {
                        noteIf(container == Container.CACHED_SESSION && returned && status == STATUS_ROLLED_BACK,
                                StatedDifference.CACHED_SESSION);
                    }
                });
            }
        }

        /** Returns the steps up to the end of their scope. */
        Runnable read(ListIterator<Step> steps) {
            List<Runnable> block = new ArrayList<>();
            while (steps.hasNext()) {
                Step step = steps.next();
                String label = name + " step " + steps.nextIndex() + " " + step;
                if (step == Step.END) {
                    break;
                } else if (step.isScope()) {
                    Runnable inner = read(steps);
                    block.add(() -> within(step, inner, label));
                } else {
                    block.add(() -> perform(step, label));
                }
            }
            return () -> block.forEach(Runnable::run);
        }

        private void within(Step scope, Runnable inner, String label) {
            switch (scope) {
                case CATCH -> catching(inner, label);
                case HANDLER -> ERROR_HANDLER.set(() -> {
                    inHandler = true;
                    catching(inner, label); // or Spring's container would replace its session
                });
                case BEFORE_COMMIT, AFTER_COMMIT, FIRST_AFTER_COMMIT, AFTER_ROLLBACK -> {
                    if (TransactionSynchronizationManager.isSynchronizationActive()) {
                        TransactionSynchronizationManager.registerSynchronization(new Callback(scope, inner));
                    }
                }
                case JMS_TRANSACTION -> {
                    beganJmsTransaction = true;
                    new TransactionTemplate(new JmsTransactionManager(connections))
                            .executeWithoutResult(status -> inner.run());
                }
                default -> {
                    TransactionTemplate transaction = new TransactionTemplate(manager);
                    transaction.setPropagationBehaviorName("PROPAGATION_" + scope);
                    transaction.executeWithoutResult(status -> inner.run());
                }
            }
        }

        private void catching(Runnable inner, String label) {
            try {
                inner.run();
            } catch (RuntimeException caught) {
                perform(Step.ROW, label);
            }
        }

        private void perform(Step step, String label) {
            noteDifferences(step);
            try {
                switch (step) {
                    case ROW -> database.update("insert into work values (?, ?)", ROUTE.get(), label);
                    case FAIL -> throw new IllegalArgumentException("unknown customer");
                    case FULL -> {
                        full = true;
                        message.setJMSReplyTo(new MQQueue("QM1", "FULL"));
                    }
                    case SETTLE -> settle();
                    case UNDO -> undo();
                    default -> send(step, message.getJMSReplyTo(), label);
                }
            } catch (JMSException e) {
                throw JmsUtils.convertJmsAccessException(e);
            }
        }

        private void settle() throws JMSException {
            if (container.isTransacted()) {
                session.commit();
            } else {
                message.acknowledge();
                settled = container == Container.CLIENT;
            }
        }

        private void undo() throws JMSException {
            if (container.isTransacted()) {
                session.rollback();
            } else if (!session.getTransacted() && session.getAcknowledgeMode() == Session.CLIENT_ACKNOWLEDGE) {
                session.recover();
            }
        }

        private void send(Step way, Destination to, String text) throws JMSException {
            switch (way) {
                case PRODUCER -> session.createProducer(to).send(session.createTextMessage(text));
                case ANONYMOUS -> session.createProducer(null).send(to, session.createTextMessage(text));
                case WITH_SETTER -> withPriority(session.createProducer(to), 7).send(session.createTextMessage(text));
                case KEPT_PRODUCER -> keptProducer(session, to).send(session.createTextMessage(text));
                case KEPT_SESSION -> keptSession(session).createProducer(to).send(session.createTextMessage(text));
                default -> {
                    JmsTemplate template = new JmsTemplate(connections);
                    template.setSessionTransacted(way == Step.TRANSACTED_TEMPLATE);
                    template.convertAndSend(to, text);
                }
            }
        }

        private void noteDifferences(Step step) {
            boolean inTransaction = TransactionSynchronizationManager.isSynchronizationActive();
            boolean joins = beganJmsTransaction || (step == Step.TRANSACTED_TEMPLATE && inTransaction);
            boolean held = step.sendsOnSession() ? !settled && !inHandler : step.sends() && joins;
            boolean usesSession = step.sendsOnSession() || step == Step.SETTLE || step == Step.UNDO;
            noteIf(held && !container.isTransacted(), StatedDifference.UNTRANSACTED_SEND);
            noteIf(step == Step.ANONYMOUS && full && container.isTransacted(), StatedDifference.ANONYMOUS_REFUSED);
            noteIf(usesSession && returned && !afterDatabase && container == Container.CACHED_SESSION,
                    StatedDifference.CACHED_SESSION);
            noteIf(usesSession && afterDatabase && !inHandler, StatedDifference.LATE_USE);
            noteIf(inHandler && container.isTransacted() && (step.sends() || step == Step.ROW),
                    StatedDifference.HANDLER_WORKS);
        }

        private void noteIf(boolean applies, String row) {
            if (applies) {
                touched.add(row);
            }
        }
    }

    private record Callback(Step when, Runnable steps) implements TransactionSynchronization {
        @Override
        public int getOrder() {
            return when == Step.FIRST_AFTER_COMMIT ? HIGHEST_PRECEDENCE : LOWEST_PRECEDENCE;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            if (when == Step.BEFORE_COMMIT) {
                steps.run();
            }
        }

        @Override
        public void afterCommit() {
            if (when == Step.AFTER_COMMIT || when == Step.FIRST_AFTER_COMMIT) {
                steps.run();
            }
        }

        @Override
        public void afterCompletion(int status) {
            if (when == Step.AFTER_ROLLBACK && status == STATUS_ROLLED_BACK) {
                steps.run();
            }
        }
    }
}
