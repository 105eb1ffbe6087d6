// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb.app;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** The message-driven bean. It does what the message's {@code action} property says. */
public class MeteredBean implements MessageListener {

    /** What the bean does besides counting. */
    public enum Action {
        NOTHING, THROW, REFUSE, ROLL_BACK, KEEP_FAILING, REPLY, REPLY_WITH_PRODUCER, REPLY_WITH_CACHE, ROW,
        REPLY_AND_ROW, WORK;

        /** Returns whether the message ends on the backout queue. Only a throw makes the server replace the bean. */
        public boolean isPoison() {
            return this == THROW || this == REFUSE;
        }
    }

    @Resource
    private MessageDrivenContext container;

    @Resource(lookup = "jms/replies")
    private ConnectionFactory replies;

    @Resource(lookup = "jms/caching")
    private ConnectionFactory caching;

    @Resource(lookup = "jdbc/rows")
    private DataSource rows;

    /** ActiveMQ's is not always deployed, so it cannot be injected. */
    private final Map<String, ConnectionFactory> factories = new HashMap<>();

    @Override
    public void onMessage(Message message) {
        try {
            Action action = Action.valueOf(message.getStringProperty("action"));
            switch (action) {
                case THROW -> throw new IllegalArgumentException("poison");
                case WORK -> {
                    work(message);
                    return;
                }
                case KEEP_FAILING, REFUSE -> {
                    container.setRollbackOnly();
                    return;
                }
                case ROLL_BACK -> container.setRollbackOnly();
                case REPLY -> reply();
                case REPLY_WITH_PRODUCER, REPLY_AND_ROW ->
                    replyWithProducer(factory(message.getStringProperty("factory")));
                case REPLY_WITH_CACHE -> replyWithProducer(caching);
                case NOTHING, ROW -> { }
            }
            if (action == Action.ROW || action == Action.REPLY_AND_ROW) {
                writeRow(message.getIntProperty("number"));
            }
            Meter.current().count(message);
        } catch (JMSException | NamingException | SQLException | InterruptedException e) {
            Meter.current().fail(e);
            throw new EJBException(e);
        }
    }

    private void work(Message message) throws JMSException, InterruptedException {
        DeliveryLog.add(message.getStringProperty("queue"), message.getIntProperty("number"));
        Thread.sleep(message.getLongProperty("millis"));
        if (message.getBooleanProperty("fails")
                || (message.getBooleanProperty("failsOnce") && !message.getJMSRedelivered())) {
            container.setRollbackOnly();
        }
    }

    @SuppressWarnings("BanJNDI") // only the benchmark sends to this bean
    private ConnectionFactory factory(String name) throws NamingException {
        if (!factories.containsKey(name)) {
            factories.put(name, InitialContext.doLookup(name));
        }
        return factories.get(name);
    }

    private void writeRow(int number) throws SQLException {
        try (java.sql.Connection database = rows.getConnection();
                PreparedStatement insert = database.prepareStatement("insert into orders values (?)")) {
            insert.setInt(1, number);
            insert.executeUpdate();
        }
    }

    private void reply() {
        try (JMSContext context = replies.createContext()) {
            context.createProducer().send(context.createQueue("REPLIES"), "done");
        }
    }

    private static void replyWithProducer(ConnectionFactory factory) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createProducer(session.createQueue("REPLIES")).send(session.createTextMessage("done"));
        }
    }
}
