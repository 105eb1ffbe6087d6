// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.servers.Command;
import io.github.backstop.servers.ServerProcess;
import io.github.backstop.servers.Site;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Two Payara Micros on one queue manager and one PostgreSQL, behind HAProxy, with Keycloak and a browser. */
final class Fleet {

    static final List<String> SERVERS = List.of("one", "two");
    /** Users of both servers' realms. The first is in the group "mq-admins", the second in "payments". */
    static final String LOCAL_OPERATOR = "alice";
    static final String LOCAL_TEAM_MEMBER = "peter";

    final Path directory = Files.createTempDirectory(Installation.TARGET, "fleet");
    final Map<String, ServerProcess> servers = new TreeMap<>();
    Browser browser;
    Keycloak keycloak;
    EmbeddedQueueManager queueManager;
    DatabaseServer database;
    HaProxy proxy;
    private final Map<String, Integer> httpPorts = Map.of("one", FreePorts.one(), "two", FreePorts.one());
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    Fleet() throws IOException {
        forgetBookings();
        Files.writeString(directory.resolve("secret"), Keycloak.SECRET);
        Files.writeString(directory.resolve("roles"), "operator group payments: LP.PAY*\n");
    }

    /** The slow parts start side by side. */
    void start() throws Exception {
        keycloak = keep(new Keycloak(directory));
        proxy = keep(new HaProxy(directory, httpPorts.get("one"), httpPorts.get("two"), false));
        launchServers(List.of("PAYMENTS", "STOCK"), SERVERS, "");
        browser.acceptAnyCertificate();
        keycloak.createRealm(proxy.console());
        proxy.awaitStart();
        awaitServers();
    }

    /** Starts neither the proxy nor Keycloak. The server "two" gets no application. */
    void startWithPortsOnOne(List<String> queues, String mqsc) throws Exception {
        launchServers(queues, List.of("one"), mqsc);
        awaitServers();
    }

    private void launchServers(List<String> queues, List<String> withPorts, String mqsc) throws Exception {
        browser = keep(Browser.open(directory.resolve("browser")));
        database = keep(DatabaseProduct.POSTGRESQL.create());
        queueManager = keep(EmbeddedQueueManager.named("QM1").mqsc("""
                DEFINE QLOCAL(PAYMENTS.BOQ)
                DEFINE QLOCAL(PAYMENTS) BOTHRESH(1) BOQNAME(PAYMENTS.BOQ)
                DEFINE QLOCAL(STOCK.BOQ)
                DEFINE QLOCAL(STOCK) BOTHRESH(1) BOQNAME(STOCK.BOQ)
                """ + mqsc).start());
        Path application = ShopApplication.write(directory, queues);
        try (FileSystem ear = FileSystems.newFileSystem(Installation.ARCHIVES.resolve("backstop-no-rar.ear"))) {
            Files.copy(ear.getPath("backstop-console.war"), directory.resolve("console.war")); // Micro deploys no EAR
        }
        try (FileSystem war = FileSystems.newFileSystem(directory.resolve("console.war"))) {
            Path roles = war.getPath("WEB-INF/glassfish-web.xml"); // as the manual has said in every release
            Files.writeString(roles, Files.readString(roles).replace(">backstop-operator</group", ">mq-admins</group"));
        }
        for (String name : SERVERS) {
            servers.put(name, keep(launch(name, withPorts.contains(name) ? "deploy " + application : "")));
        }
    }

    private void awaitServers() throws IOException {
        for (ServerProcess server : servers.values()) {
            server.awaitOutput("ready in");
        }
    }

    /** Returns a server's own address, which bypasses the proxy. */
    String console(String server) {
        return "http://127.0.0.1:" + httpPorts.get(server) + "/backstop/";
    }

    /** Puts one message for each order, and returns their ids. */
    List<String> send(String queue, List<String> orders) throws JMSException {
        try (JMSContext context = Installation.connect(queueManager)) {
            List<String> ids = new ArrayList<>();
            for (String order : orders) {
                Message message = context.createTextMessage(order);
                Incident.producer(context, order, "none").send(context.createQueue(queue), message);
                ids.add(message.getJMSMessageID());
            }
            return ids;
        }
    }

    List<String> booked() throws IOException {
        return Files.readAllLines(directory.resolve("booked"));
    }

    void forgetBookings() throws IOException {
        Files.writeString(directory.resolve("booked"), "");
    }

    private ServerProcess launch(String name, String deployment) throws IOException {
        Path home = Files.createDirectory(directory.resolve(name));
        Files.writeString(home.resolve("password"), "AS_ADMIN_USERPASSWORD=" + Keycloak.SECRET);
        // --nocluster alone still starts Hazelcast
        Files.writeString(home.resolve("preboot"), """
                set %1$s.network-config.network-listeners.network-listener.http-listener.address=127.0.0.1
                set %1$s.hazelcast-config-specific-configuration.enabled=false
                """.formatted("configs.config.server-config"));
        Files.writeString(home.resolve("postboot"), """
                add-library %1$s/postgresql.jar
                create-jdbc-connection-pool --restype javax.sql.DataSource \
                --datasourceclassname org.postgresql.ds.PGSimpleDataSource --isconnectvalidatereq=true \
                --validationmethod custom-validation \
                --validationclassname org.glassfish.api.jdbc.validation.PostgresConnectionValidation --property \
                serverName=127.0.0.1:portNumber=%2$d:databaseName=postgres:user=ledger:password=x:socketTimeout=60 \
                journal
                create-jdbc-resource --connectionpoolid journal jdbc/journal
                create-file-user --passwordfile password --groups mq-admins %3$s
                create-file-user --passwordfile password --groups payments %4$s
                create-resource-adapter-config --property hostName=127.0.0.1:port=%5$d:queueManager=QM1 backstop
                deploy %1$s/backstop.rar
                %6$s
                deploy --contextroot /backstop ../console.war
                """.formatted(Installation.ARCHIVES, database.port(), LOCAL_OPERATOR, LOCAL_TEAM_MEMBER,
                queueManager.port(), deployment));
        List<Object> words = new ArrayList<>(List.of("java",
                "-Djava.io.tmpdir=" + home, "-Dbackstop.recovery.acceptLoss=true", // its queues have BOTHRESH(1)
                "-Dbackstop.journal.dataSource=jdbc/journal", "-Dbackstop.journal.serverName=" + name));
        if (keycloak != null) {
            String login = "-Dbackstop.login.";
            words.addAll(List.of(login + "oidc.issuer=" + keycloak.issuer(), login + "oidc.clientId=backstop",
                    login + "oidc.clientSecretFile=../secret", login + "rolesFile=../roles", login + "recheckSeconds=3",
                    login + "trustedProxies=" + HaProxy.ADDRESS));
        }
        words.addAll(List.of("-jar", Site.server("payara-micro.jar"), "--nocluster",
                "--disablephonehome", "--rootDir", home.resolve("root"), "--port", httpPorts.get(name),
                "--prebootcommandfile", "preboot", "--postbootcommandfile", "postboot"));
        return new Command(home, "server", words.toArray()).start();
    }

    private <T extends AutoCloseable> T keep(T part) {
        started.push(part);
        return part;
    }

    void stop() throws Exception {
        try {
            if (!started.isEmpty()) {
                started.pop().close();
            }
        } finally {
            if (!started.isEmpty()) {
                stop();
            }
        }
    }
}
