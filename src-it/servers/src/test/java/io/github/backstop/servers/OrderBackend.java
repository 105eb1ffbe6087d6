// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.qmgr.security.KeyStores;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.QuickUsers;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * What the order example needs outside the server, created from the example's own set-up files: keys, a queue manager
 * that demands mutual TLS and a password, and a database.
 */
final class OrderBackend implements AutoCloseable {

    static final Path SETUP = Path.of("../../examples/orders/setup").toAbsolutePath().normalize();
    static final String PASSWORD = "mq-secret";
    static final String STORE_PASSWORD = "store-secret";
    static final String CIPHER_SUITE = "TLS_AES_128_GCM_SHA256";

    private final EmbeddedQueueManager queueManager;
    private final OrderDatabase database;
    private final Site site;
    private final JMSContext client;

    /** @param otherUsers of the queue manager besides "orders"; they have the same password and no authority */
    OrderBackend(String name, String... otherUsers) throws Exception {
        this(name, Edition.JAKARTA, otherUsers);
    }

    OrderBackend(String name, Edition edition, String... otherUsers) throws Exception {
        site = Site.prepare(name, System.getProperty("servers.client"), FreePorts.one(), List.of()).with(edition);
        site.add("order-service.jar");
        site.add("h2.jar");
        new Command(site.directory(), "keys", "sh", SETUP.resolve("keys.sh")).run();
        queueManager = EmbeddedQueueManager.named("QM1").port(site.mqPort())
                .keyStore(site.directory().resolve("QM1.p12"), STORE_PASSWORD)
                .trustStore(site.directory().resolve("trust.p12"), STORE_PASSWORD)
                .users(usersFile(otherUsers)).mqscFile(SETUP.resolve("queues.mqsc")).start();
        database = new OrderDatabase(site.directory(), SETUP.resolve("schema.sql"), FreePorts.one());
        client = connect();
    }

    private Path usersFile(String... others) {
        return site.write(Stream.concat(Stream.of("orders"), Stream.of(others))
                .map(user -> QuickUsers.line(user, "apps", PASSWORD) + "\n").collect(Collectors.joining()),
                "users.txt");
    }

    private JMSContext connect() throws JMSException, GeneralSecurityException, IOException {
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
        factory.setChannel("ORDERS.SVRCONN");
        factory.setSSLCipherSuite(CIPHER_SUITE);
        factory.setSSLSocketFactory(tls("orders.p12").getSocketFactory());
        return factory.createContext("orders", PASSWORD);
    }

    /** @param keyStore orders.p12 for a client, QM1.p12 for the queue manager */
    SSLContext tls(String keyStore) throws GeneralSecurityException, IOException {
        return KeyStores.context(keys(keyStore), STORE_PASSWORD, keys("trust.p12"));
    }

    private KeyStore keys(String file) throws GeneralSecurityException, IOException {
        return KeyStore.getInstance(site.directory().resolve(file).toFile(), STORE_PASSWORD.toCharArray());
    }

    /** Its directory holds backstop.rar, order-service.jar, h2.jar, orders.p12 and trust.p12. */
    Site site() {
        return site;
    }

    EmbeddedQueueManager queueManager() {
        return queueManager;
    }

    OrderDatabase database() {
        return database;
    }

    /** Returns one of the example's set-up files with the ports and the directory of this run. */
    String setup(String file) throws IOException {
        return localize(Files.readString(SETUP.resolve(file)));
    }

    String localize(String setup) {
        return setup.replaceAll("\\b1414\\b", String.valueOf(site.mqPort()))
                .replaceAll("\\b9092\\b", String.valueOf(database.port()))
                .replace("/opt/orders", site.directory().toString());
    }

    /** Sends to a queue, or to a {@code topic://} URI, and returns the JMSMessageID. */
    String send(String destination, String text) throws JMSException {
        TextMessage message = client.createTextMessage(text);
        client.createProducer().send(destination.startsWith("topic://")
                ? client.createTopic(destination) : client.createQueue(destination), message);
        return message.getJMSMessageID();
    }

    /** Returns the committed messages as the queue manager stores them. */
    List<QueuedMessage> messages(String queue) {
        return queueManager.queue(queue).browse().stream().filter(QueuedMessage::available).toList();
    }

    /** Returns the committed messages as a JMS client reads them. */
    List<String> texts(String queue) throws JMSException {
        try (var browser = client.createBrowser(client.createQueue(queue))) {
            List<String> texts = new ArrayList<>();
            for (Enumeration<?> all = browser.getEnumeration(); all.hasMoreElements();) {
                texts.add(((Message) all.nextElement()).getBody(String.class));
            }
            return texts;
        }
    }

    @Override
    public void close() throws SQLException {
        try (queueManager; database) {
            client.close();
        }
    }
}
