// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.servers.Site;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.openqa.selenium.Keys;

/** A queue manager, a Payara with Backstop, and a browser. The test classes share one and deploy their own beans. */
final class Installation implements AutoCloseable {

    static final Path TARGET = Site.TARGET;
    static final Path ARCHIVES = TARGET.resolve("archives");
    static final Duration PATIENCE = Duration.ofMinutes(10);
    static final String OPERATOR = "alice";
    static final String VIEWER = "victor";

    private final String password = AccentedPort.PASSWORD;
    private Browser browser;
    private EmbeddedQueueManager queueManager;
    private Network network;
    private RunningPayara server;

    /** Starts the installation for the first class that asks for it. JUnit closes it after the last. */
    static final class Shared implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Installation.class;
        }

        @Override
        public Installation resolveParameter(ParameterContext parameter, ExtensionContext context) {
            Installation installation = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(Installation.class);
            try {
                return installation.browser == null ? installation.start() : installation;
            } catch (Exception failed) {
                throw new IllegalStateException("cannot install Backstop on Payara", failed);
            }
        }
    }

    Installation start() throws Exception {
        browser = Browser.open(TARGET.resolve("browser")); // first: it says at once what is missing
        queueManager = EmbeddedQueueManager.named("QM1").mqsc("""
                DEFINE QLOCAL(DLQ)
                ALTER QMGR DEADQ(DLQ)
                """).start();
        network = new Network(queueManager.port());
        server = new RunningPayara(Site.in(Files.createTempDirectory(TARGET, "payara"), network.port()));
        createUser(OPERATOR, "backstop-operator");
        createUser(VIEWER, "backstop-viewer");
        server.asadmin("create-system-properties", "backstop.login.recheckSeconds=2");
        String commands = Files.readString(Path.of("../../tools/distribution/src/dist/setup/install.asadmin"))
                .replace("1414", String.valueOf(network.port()))
                .replaceAll(" deploy/(.+)", " '" + Matcher.quoteReplacement(ARCHIVES.toString()) + "/$1'");
        Path file = Files.writeString(TARGET.resolve("install.asadmin"), commands);
        assertThat(server.asadmin("multimode", "--file", file.toString())).doesNotContain("failed.");
        return this;
    }

    void createUser(String name, String group) throws Exception {
        // asadmin reads this file as Latin-1, whatever the locale
        String file = Files.writeString(TARGET.resolve("asadmin.txt"), "AS_ADMIN_USERPASSWORD=" + password,
                StandardCharsets.ISO_8859_1).toString();
        server.asadmin("--passwordfile", file, "create-file-user", "--groups", group, name);
    }

    void restart() throws Exception {
        server.restart();
        awaitConsole();
    }

    /** Payara reports its start before it has loaded the applications. */
    void awaitConsole() {
        await("the console").pollInterval(Duration.ofMillis(500)).ignoreExceptions()
                .untilAsserted(() -> URI.create(url("login")).toURL().openStream().close());
    }

    Browser browser() {
        return browser;
    }

    EmbeddedQueueManager queueManager() {
        return queueManager;
    }

    Network network() {
        return network;
    }

    RunningPayara server() {
        return server;
    }

    String password() {
        return password;
    }

    String url(String page) {
        return "http://127.0.0.1:" + server.httpPort() + "/backstop/" + page;
    }

    /** Opens a page of the console in a new session, which leads through the login form. */
    void logIn(String user, String page) {
        browser.visit("about:blank");
        browser.deleteCookies();
        browser.visit(url(page));
        browser.type("#user", user);
        browser.type("#password", password, Keys.ENTER);
        browser.awaitText(".bar", user);
    }

    JMSContext connect() throws JMSException {
        return connect(queueManager);
    }

    static JMSContext connect(EmbeddedQueueManager queueManager) throws JMSException {
        return connect(queueManager.port());
    }

    static JMSContext connect(int port) throws JMSException {
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setHostName("127.0.0.1");
        factory.setPort(port);
        factory.setChannel("SYSTEM.DEF.SVRCONN");
        return factory.createContext();
    }

    @Override
    public void close() throws Exception {
        try (Browser last = browser; EmbeddedQueueManager third = queueManager; Network second = network) {
            if (server != null) {
                server.close();
            }
        }
    }
}
