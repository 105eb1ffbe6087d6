// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.ejb.EJBException;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** One delivery of a sequence, with the sessions that its steps can reach. It reports to the server's output. */
public final class Attempt implements AutoCloseable {

    /** Precedes the sequence's id, once for each delivery. */
    public static final String BEGUN = "sequence begun: ";
    /** Precedes the sequence's id and an exception that no step has planned. */
    public static final String FAILED = "sequence failed: ";

    private static final Map<String, Integer> COUNTS = new ConcurrentHashMap<>();
    private static final Senders STATIC_SESSION = new Senders(Sender::ofSession);
    private static final Senders STATIC_CONTEXT = new Senders(Sender::ofContext);

    private final Sequence sequence;
    private final int number;
    private final Fields fields;
    private final Pool pool;
    private final Sender session;
    private final Sender context;
    private final List<Sender> held = new ArrayList<>();

    /** What the message-driven bean keeps. */
    record Fields(Connection connection, Senders senders, JMSContext injected, StatefulEjb.Home home,
                  ScopedSender scoped, SingletonEjb singleton) { }

    Attempt(Sequence sequence, Pool pool, Fields fields) {
        this.sequence = sequence;
        this.pool = pool;
        this.fields = fields;
        session = Sender.ofSession(pool);
        context = Sender.ofContext(pool);
        number = COUNTS.merge(sequence.id(), 1, Integer::sum);
        System.out.println(BEGUN + sequence.id() + " " + number);
    }

    void open() throws JMSException, NamingException {
        if (sequence.uses(Work.METHOD_SESSION)) {
            session.open();
        }
        if (sequence.uses(Work.METHOD_CONTEXT)) {
            context.open();
        }
    }

    List<Step> steps() {
        return sequence.stepsOf(number);
    }

    void take(Step step) throws IOException, Ending.Refused {
        take(step, fields.senders());
    }

    /** @param own the field of the bean that takes the step */
    void take(Step step, Senders own) throws IOException, Ending.Refused {
        try {
            for (int position = 0; position < step.work().size(); position++) {
                write(step.work().get(position), sequence.id() + " " + step.entry(number, position), own);
            }
            step.ending().happen();
        } catch (JMSException | NamingException | SQLException e) {
            throw new EJBException(e);
        }
    }

    /** Rolls back after any exception. */
    void takeIn(UserTransaction transaction, Step step) throws Exception {
        transaction.begin();
        try {
            take(step);
        } catch (IOException | Ending.Refused | RuntimeException e) {
            transaction.rollback();
            throw e;
        }
        if (step.ending() == Ending.ROLLBACK_ONLY) {
            transaction.rollback();
        } else if (step.ending() != Ending.LEFT_OPEN) {
            transaction.commit();
        }
    }

    private void write(Work work, String text, Senders own) throws JMSException, NamingException, SQLException {
        switch (work) {
            case ROW -> insert(text);
            case FRESH -> {
                try (Sender fresh = Sender.ofSession(pool)) {
                    fresh.open(pool.lookUp());
                    fresh.send(text);
                }
            }
            case UNCLOSED -> Sender.ofContext(pool).send(text);
            case AFTER_REMOVAL -> {
                StatefulEjb.openAndRemove(fields.home(), pool);
                write(Work.FRESH, text, own);
            }
            case METHOD_SESSION -> session.send(text);
            case METHOD_CONTEXT -> context.send(text);
            case FIELD_CONNECTION -> {
                try (Session fresh = fields.connection().createSession()) {
                    fresh.createProducer(fresh.createQueue(Sender.REPLIES)).send(fresh.createTextMessage(text));
                }
            }
            case FIELD -> fields.senders().of(pool).send(text);
            case EJB_FIELD -> own.of(pool).send(text);
            case STATIC_SESSION -> {
                synchronized (STATIC_SESSION) {
                    STATIC_SESSION.of(pool).send(text);
                }
            }
            case STATIC_CONTEXT -> STATIC_CONTEXT.of(pool).send(text);
            case INJECTED -> Sender.send(fields.injected(), text);
            case READER -> write(Work.EJB_READER, text, fields.senders());
            case EJB_READER -> {
                own.of(pool).takeToken();
                own.of(pool).send(text);
            }
            case BROWSER -> {
                try (Sender fresh = Sender.ofSession(pool)) {
                    fresh.browseToken();
                    fresh.send(text);
                }
            }
            case RECONNECTED -> {
                synchronized (STATIC_SESSION) {
                    STATIC_SESSION.close();
                    STATIC_SESSION.of(pool).send(text);
                }
            }
            case SCOPED -> {
                if (hasTransaction()) {
                    fields.scoped().send(pool, text);
                } else {
                    write(Work.FRESH, text, own);
                }
            }
            case SINGLETON -> fields.singleton().send(pool, text);
            case TEMPLATE -> SpringSender.send(pool, hasTransaction(), text);
            case CACHED -> SpringSender.sendCached(text);
            case AFTER_CLOSING_ALL -> {
                Senders.closeAll();
                SpringSender.emptyCache();
                write(Work.FRESH, text, own);
            }
            case HELD -> {
                Sender further = Sender.ofContext(pool);
                held.add(further);
                further.browseToken(); // or an adapter that keeps no handles would return the connection
                further.send(text);
            }
        }
    }

    private static boolean hasTransaction() throws NamingException {
        return InitialContext.<TransactionSynchronizationRegistry>doLookup(
                "java:comp/TransactionSynchronizationRegistry").getTransactionKey() != null;
    }

    private static void insert(String text) throws NamingException, SQLException {
        try (java.sql.Connection connection = InitialContext.<DataSource>doLookup("jdbc/shop").getConnection();
                PreparedStatement insert = connection.prepareStatement("insert into entry values (?)")) {
            insert.setString(1, text);
            insert.executeUpdate();
        }
    }

    void reportUnlessPlanned(Exception thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        if (!Ending.PLANNED.equals(root.getMessage())) {
            System.out.println(FAILED + sequence.id() + " " + root);
            thrown.printStackTrace(System.out);
        }
    }

    @Override
    public void close() {
        session.close();
        context.close();
        held.forEach(Sender::close);
    }
}
