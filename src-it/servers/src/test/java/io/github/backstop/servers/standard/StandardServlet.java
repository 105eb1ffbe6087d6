// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.standard;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.Enumeration;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Uses nothing but the Jakarta EE API, and answers with what it saw. WildFly starts another adapter for the definition,
 * which has only the properties with the prefix "ra.". The test fills in the port.
 */
@WebServlet("/*")
@JMSConnectionFactoryDefinition(name = "java:app/jms/billing", resourceAdapter = "backstop", user = "billing",
        password = "pw", clientId = "invoices",
        properties = {"hostName=127.0.0.1", "port=#####", "ra.hostName=127.0.0.1", "ra.port=#####"})
@JMSConnectionFactoryDefinition(name = "java:app/jms/hostless", resourceAdapter = "backstop", properties = "port=#####")
public class StandardServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(name = "shared", lookup = "java:app/jms/billing")
    transient ConnectionFactory shared;

    @Resource(name = "unshared", lookup = "java:app/jms/billing", shareable = false)
    transient ConnectionFactory unshared;

    @Resource
    transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        ConnectionFactory factory = factory(String.valueOf(request.getParameter("factory")));
        response.setContentType("text/plain");
        try (JMSContext context = factory.createContext()) {
            response.getWriter().print(switch (request.getPathInfo()) {
                case "/user" -> user(context);
                case "/queue" -> compare(context, "jms/orders");
                case "/topic" -> compare(context, "jms/prices");
                case "/browser" -> browse(context, factory);
                case "/committedBrowser" -> browseAfterCommit(context, factory);
                case "/subscriber" -> subscribe(context, factory);
                case "/mode" -> factory.createContext(77).getSessionMode();
                default -> throw new IllegalArgumentException("no such request");
            });
        } catch (Exception e) {
            response.getWriter().print(e);
        }
    }

    @SuppressWarnings("BanJNDI") // a constant name
    private ConnectionFactory factory(String name) throws IOException {
        try {
            return switch (name) {
                case "unshared" -> unshared;
                case "untracked" -> InitialContext.<ConnectionFactory>doLookup("jms/untracked");
                case "hostless" -> InitialContext.<ConnectionFactory>doLookup("java:app/jms/hostless");
                default -> shared;
            };
        } catch (NamingException e) {
            throw new IOException(e);
        }
    }

    private static String user(JMSContext context) throws JMSException {
        Queue queue = context.createQueue("SENT");
        context.createProducer().send(queue, "invoice");
        return context.createConsumer(queue).receive().getStringProperty("JMSXUserID").strip() + " "
                + context.getClientID();
    }

    @SuppressWarnings("BanJNDI") // constant names
    private static List<Boolean> compare(JMSContext context, String name) throws JMSException, NamingException {
        Destination destination = InitialContext.doLookup(name);
        JMSConsumer consumer = context.createConsumer(destination);
        Message sent = context.createMessage();
        context.createProducer().send(destination, sent);
        Destination received = consumer.receive().getJMSDestination();
        return List.of(sent.getJMSDestination().equals(destination), destination.equals(received),
                destination.hashCode() == received.hashCode());
    }

    @SuppressWarnings("JdkObsolete") // a browser has only an Enumeration
    private String browse(JMSContext context, ConnectionFactory factory) throws Exception {
        Queue queue = context.createQueue("BROWSED");
        context.createProducer().send(queue, "seen");
        Enumeration<?> messages = context.createBrowser(queue).getEnumeration();
        unrelatedTransaction(factory);
        return ((Message) messages.nextElement()).getBody(String.class);
    }

    @SuppressWarnings("JdkObsolete") // a browser has only an Enumeration
    private String browseAfterCommit(JMSContext context, ConnectionFactory factory) throws Exception {
        Queue queue = context.createQueue("BROWSED");
        context.createProducer().send(queue, "seen");
        context.close(); // its handle would keep the connection out of the pool
        transaction.begin();
        try (JMSContext inside = factory.createContext()) {
            Enumeration<?> messages = inside.createBrowser(queue).getEnumeration();
            transaction.commit();
            return ((Message) messages.nextElement()).getBody(String.class);
        }
    }

    private String subscribe(JMSContext context, ConnectionFactory factory) throws Exception {
        Topic topic = context.createTopic("news");
        JMSConsumer subscriber = context.createConsumer(topic);
        context.createProducer().send(topic, "seen");
        unrelatedTransaction(factory);
        return subscriber.receiveBody(String.class);
    }

    private void unrelatedTransaction(ConnectionFactory factory) throws Exception {
        transaction.begin();
        try (JMSContext other = factory.createContext()) {
            other.createProducer().send(other.createQueue("BROWSED"), "seen");
        }
        transaction.commit();
    }
}
