// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Uses the adapter as existing applications do. The path selects a usage; the response is its result or failure. */
@WebServlet("/*")
public class ProbeServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final String OUT = "PROBE.OUT";
    private static final long WAIT_MILLIS = 30_000;
    /** More than the 256 handles that a queue manager allows one connection. */
    private static final int BROWSERS = 300;

    @EJB
    private Sender sender;
    @Resource
    private UserTransaction transaction;
    @Resource(lookup = "jms/queues")
    private QueueConnectionFactory queues;
    @Resource(lookup = "jms/topics")
    private TopicConnectionFactory topics;
    @Resource(name = "application", lookup = "jms/other", authenticationType = Resource.AuthenticationType.APPLICATION)
    private ConnectionFactory applicationSignOn;
    @Resource(lookup = "jms/mainframe")
    private Queue mainframe;
    @Resource(lookup = "jms/news")
    private Topic news;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain");
        try {
            response.getWriter().print(run(request));
        } catch (Exception failed) {
            if (failed instanceof JMSException jms) {
                response.getWriter().println("error code " + jms.getErrorCode()
                        + (jms instanceof JMSSecurityException ? ", security" : ""));
            }
            failed.printStackTrace(response.getWriter());
        }
    }

    private String run(HttpServletRequest request) throws Exception {
        String name = Optional.ofNullable(request.getParameter("factory")).orElse("jms/probe");
        ConnectionFactory factory = name.equals("application") ? applicationSignOn : InitialContext.doLookup(name);
        String user = request.getParameter("user");
        String password = request.getParameter("password");
        boolean rollBack = Boolean.parseBoolean(request.getParameter("rollBack"));
        switch (request.getPathInfo()) {
            case "/send" -> send(factory.createContext());
            case "/sendAs" -> send(factory.createContext(user, password));
            case "/connectAs" -> factory.createConnection(user, password).close();
            case "/injected" -> sender.byInjectedContext(request.getParameter("text"), rollBack);
            case "/kept" -> sender.byKeptConnection(name, request.getParameter("text"), rollBack);
            case "/keptProducer" -> sender.byKeptProducer(name, request.getParameter("text"), rollBack);
            case "/queue" -> sendToQueueObject();
            case "/topic" -> forwardPublication();
            case "/durable" -> forwardDurablePublication(factory);
            case "/browsers" -> leaveBrowsersOpen(factory);
            case "/timeout" -> sendAcrossTimeout(factory);
            case "/contextControls" -> useContextControls(factory);
            default -> throw new IllegalArgumentException("no such probe");
        }
        return "done";
    }

    private static void send(JMSContext context) {
        try (context) {
            context.createProducer().send(context.createQueue(OUT), "sent");
        }
    }

    private void sendToQueueObject() throws JMSException, NamingException {
        try (QueueConnection connection = queues.createQueueConnection()) {
            QueueSession session = connection.createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
            TextMessage message = session.createTextMessage("HELLO");
            message.setJMSReplyTo(InitialContext.<Queue>doLookup("jms/LOOKUP"));
            session.createSender(mainframe).send(message);
        }
    }

    private void forwardPublication() throws JMSException {
        Message received;
        try (TopicConnection connection = topics.createTopicConnection()) {
            TopicSession session = connection.createTopicSession(false, Session.AUTO_ACKNOWLEDGE);
            TopicSubscriber subscriber = session.createSubscriber(news);
            connection.start();
            session.createPublisher(news).publish(session.createTextMessage("news"));
            received = subscriber.receive(WAIT_MILLIS);
        }
        try (JMSContext context = queues.createContext()) {
            context.createProducer().send(context.createQueue(OUT), received);
        }
    }

    private void forwardDurablePublication(ConnectionFactory factory) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            session.createDurableSubscriber(news, "reader").close();
            session.createProducer(news).send(session.createTextMessage("kept for " + connection.getClientID()));
            connection.start();
            Message received = session.createDurableSubscriber(news, "reader").receive(WAIT_MILLIS);
            session.createProducer(session.createQueue(OUT)).send(received);
        }
    }

    private static void leaveBrowsersOpen(ConnectionFactory factory) throws JMSException {
        for (int i = 0; i < BROWSERS; i++) {
            try (Connection connection = factory.createConnection()) {
                Session session = connection.createSession();
                session.createBrowser(session.createQueue(OUT)).getEnumeration().hasMoreElements();
            }
        }
        send(factory.createContext());
    }

    private static void useContextControls(ConnectionFactory factory) {
        JMSContext context = factory.createContext();
        context.setAutoStart(false);
        context.acknowledge();
        context.recover();
        send(context);
    }

    private void sendAcrossTimeout(ConnectionFactory factory) throws Exception {
        send(factory.createContext()); // fills the pool, so that connecting does not use up the timeout
        transaction.setTransactionTimeout(3);
        transaction.begin();
        boolean debited = false;
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(session.createQueue(OUT));
            Message credit = session.createTextMessage("credit");
            producer.send(session.createTextMessage("debit"));
            debited = true;
            while (Set.of(Status.STATUS_ACTIVE, Status.STATUS_ROLLING_BACK).contains(transaction.getStatus())) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
            attempt(() -> producer.send(credit));
            attempt(() -> {
                session.close();
                Session next = connection.createSession();
                next.createProducer(next.createQueue(OUT)).send(credit);
            });
            attempt(() -> send(factory.createContext()));
        } catch (JMSException | JMSRuntimeException refused) {
            // on a busy machine, even the first send can be late
            if (debited || transaction.getStatus() == Status.STATUS_ACTIVE) {
                throw refused;
            }
            log("first send after the timeout: " + refused);
        } finally {
            transaction.setTransactionTimeout(0);
            transaction.rollback();
        }
        send(factory.createContext());
    }

    private void attempt(Send send) {
        try {
            send.run();
        } catch (JMSException | JMSRuntimeException refused) {
            // A late send may be refused or rolled back. The test looks at the queue.
            log("send after the timeout: " + refused);
        }
    }

    private interface Send {
        void run() throws JMSException;
    }
}
