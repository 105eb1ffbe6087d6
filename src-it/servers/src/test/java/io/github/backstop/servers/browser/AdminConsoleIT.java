// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.cli.CommandTree;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.servers.Command;
import io.github.backstop.servers.CurrentJava;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An administrator who has the server's own tools, asadmin and the admin console, and Backstop's command line. */
@ExtendWith(Installation.Shared.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AdminConsoleIT {
    private static final Path TARGET = Installation.TARGET;
    private static final Path ARCHIVES = Installation.ARCHIVES;
    private static final String PORT = "LP.ORDERS";
    private static final String PORT_PAGE = "port?name=" + PORT;

    private static Installation installation;
    private static EmbeddedQueueManager queueManager;
    private static RunningPayara server;
    private static Browser browser;
    private static Path password;
    private static List<String> form;

    @BeforeAll
    static void install(Installation shared, @TempDir Path outside) throws Exception {
        installation = shared;
        browser = shared.browser();
        server = shared.server();
        queueManager = shared.queueManager();
        queueManager.mqsc("""
                DEFINE QLOCAL(ORDERS) BOQNAME(ORDERS.BOQ)
                DEFINE QLOCAL(ORDERS.BOQ)
                DEFINE QLOCAL(ORDERS.IN)
                DEFINE QLOCAL(ORDERS.REPLY)
                DEFINE QLOCAL(RATES) MAXDEPTH(1)
                DEFINE SUB(RATES) TOPICSTR('rates') DEST(RATES)
                """);
        password = Files.writeString(TARGET.resolve("password.txt"), shared.password());
        form = new NewAdminObjectScreen(browser, server.adminPort(), TARGET).create("lp/orders",
                "io.github.backstop.ra.BackstopListenerPort", Map.of("listenerPort", PORT, "queueName", "ORDERS",
                        "maximumRetries", "3"));
        server.asadmin("set", "resources.admin-object-resource.lp/orders.property.otherProperties="
                + "recoveryInterval=5; recoveryRetries=60");
        server.asadmin("deploy", buildTheExample(outside).toString());
    }

    private static Path buildTheExample(Path directory) throws Exception {
        new Command(directory, "copy", "cp", "-r", Path.of("../../examples/billing").toAbsolutePath(), ".").run();
        new Command(directory, "build", "mvn", "-B", "-f", "billing", "package", "-DskipTests", "-pl", "ear", "-am",
                "-Dmaven.repo.local=" + System.getProperty("localRepository")).with(CurrentJava.ENVIRONMENT).run();
        return directory.resolve("billing/ear/target/billing.ear");
    }

    @AfterAll
    static void remove() throws Exception {
        server.asadmin("undeploy", "billing");
    }

    private static String backstop(String... words) throws Exception {
        return backstop(0, words);
    }

    private static String backstop(int expectedExit, String... words) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        List<String> all = new ArrayList<>(List.of("--url", "http://127.0.0.1:" + server.httpPort() + "/backstop",
                "--user", "alice", "--password-file", password.toString()));
        all.addAll(List.of(words));
        int exit = new CommandTree().execute(new PrintStream(out, true), new PrintStream(err, true),
                all.toArray(String[]::new));
        assertThat(exit).as(err.toString()).isEqualTo(expectedExit);
        return out.toString();
    }

    private static void send(String text) throws Exception {
        send("queue:///ORDERS", text);
    }

    private static void send(String destination, String text) throws Exception {
        try (JMSContext context = installation.connect()) {
            context.createProducer().send(destination.startsWith("topic:") ? context.createTopic(destination)
                    : context.createQueue(destination), text);
        }
    }

    private static List<Integer> backoutCounts() {
        return queueManager.queue("ORDERS").browse().stream().filter(QueuedMessage::available)
                .map(message -> message.descriptor().backoutCount()).toList();
    }

    private static void awaitPort(String text) {
        await("the port to say " + text).ignoreExceptions().until(() -> backstop("show", PORT).contains(text));
    }

    @Test
    void aPortsFormHasFifteenBlankRows() {
        assertThat(form).hasSize(15).contains("retryFor=").allMatch(row -> row.endsWith("="));
    }

    @Test
    void checkFindsCrashRecoveryInstalledAndNamesWhatPayaraDrops() throws Exception {
        awaitPort(PORT);
        assertThat(backstop(1, "check")).doesNotContain("CRASH_RECOVERY_OFF", "NO_RECOVERY_POOL", "PROPERTY_DROPPED");

        server.asadmin("set", "resources.admin-object-resource.lp/orders.property.halfOpenAftr=60",
                "resources.connector-connection-pool.backstopPool.property.chanel=APP");

        assertThat(backstop(1, "check")).contains("PROPERTY_DROPPED, administered object lp/orders",
                "rename it to halfOpenAfter", "connection pool backstopPool",
                "rename it to channel");
        assertThat(backstop("apply", PORT)).contains("no property halfOpenAftr");
        installation.logIn(Installation.OPERATOR, PORT_PAGE);
        browser.awaitText("#dropped", "Rename it to halfOpenAfter");
        server.asadmin("set", "resources.admin-object-resource.lp/orders.property.halfOpenAftr=");
    }

    @Test
    void whatIsChangedInThePageIsObeyedAtThePortsNextStartWithoutDeployingAgain() throws Exception {
        awaitPort("state: STARTED");
        int billedBefore = billed().size();
        send("good");
        send("poison");
        awaitPort("state: STOPPED");
        assertThat(backoutCounts()).as("maximumRetries=3, as in the form").containsExactly(3);
        assertThat(backstop("show", PORT, "--json")).contains("\"committed\":" + (billedBefore + 1) + ",");

        setInThePage("maximumRetries", "5");
        assertThat(server.asadmin("get", "resources.admin-object-resource.lp/orders.property.maximumRetries"))
                .contains("maximumRetries=5");
        startInBackstopsConsole();

        await().until(() -> backoutCounts().equals(List.of(5)));
        await().untilAsserted(() -> assertThat(backstop("show", PORT))
                .contains("state: STOPPED", "5 failed deliveries", "no such customer")
                .containsPattern("maximumRetries +5 +admin object")
                .containsPattern("recoveryRetries +60 +admin object"));
    }

    @Test
    @Order(1) // before poison stops the port
    void aSavedValueIsPendingUntilItIsAppliedUnderTrafficAndAnInvalidOneStopsNothing() throws Exception {
        awaitPort("state: STARTED");
        installation.logIn(Installation.OPERATOR, PORT_PAGE);
        browser.awaitText("#forecast", "The port stops after 3 deliveries");
        setInThePage("maximumRetries", "five");
        browser.visit(installation.url(PORT_PAGE));
        browser.awaitText("#saved", "cannot be used", "maximumRetries=five");
        backstop(1, "apply", PORT);

        setInThePage("maximumRetries", "4");
        browser.visit(installation.url(PORT_PAGE));
        browser.awaitText("#saved", "maximumRetries saved: 4, active: 3");
        browser.photographForms("port-pending");
        AtomicBoolean applied = new AtomicBoolean();
        FutureTask<List<String>> traffic = new FutureTask<>(() -> sendUntil(applied));
        new Thread(traffic, "traffic").start();
        try {
            await().until(() -> !billed().isEmpty());
            browser.click("[data-action=apply]");
            browser.awaitText("#forecast", "The port stops after 4 deliveries");
            browser.awaitCount("#saved", 0);
        } finally {
            applied.set(true);
        }

        List<String> sent = traffic.get();
        await().until(() -> queueManager.queue("ORDERS").depth() == 0);
        await().untilAsserted(() -> assertThat(billed()).isEqualTo(sent));
        assertThat(backstop("events", PORT)).contains("Applied maximumRetries=4", "alice").doesNotContain("stopped");
        server.asadmin("set", "resources.admin-object-resource.lp/orders.property.maximumRetries=3");
        assertThat(backstop("apply", PORT)).contains("Applied maximumRetries=3 in place of 4");
    }

    @Test
    @Order(2)
    void retryForIsTypedIntoTheFormAndAppliedWhileAMessageIsRetrying() throws Exception {
        setAndApply("retryFor=900", "keepOrder=false", "maximumRetries=-1");
        setInThePage("retryFor", "2");
        send("poison");
        installation.logIn(Installation.OPERATOR, PORT_PAGE);
        browser.awaitText("#saved", "retryFor saved: 2 seconds, active: 900 seconds");
        browser.awaitText("#retrying", "1 message waits for a retry", "Retry now", "Move", "Skip", "Delete");
        await("the message to outlast the saved time").until(() -> backoutCounts().stream().anyMatch(n -> n > 2));
        browser.awaitCount("[data-action=delete]", 1);

        browser.click("[data-action=apply]");

        browser.awaitText("#forecast", "would be moved to ORDERS.BOQ after failing for 2 seconds");
        await().until(() -> queueManager.queue("ORDERS.BOQ").depth() == 1 && queueManager.queue("ORDERS").depth() == 0);
        setAndApply("keepOrder=", "retryFor=", "maximumRetries=3");
    }

    private static void setAndApply(String... values) throws Exception {
        server.asadmin(Stream.concat(Stream.of("set"), Stream.of(values)
                .map("resources.admin-object-resource.lp/orders.property."::concat)).toArray());
        assertThat(backstop("apply", PORT)).contains("Applied");
    }

    /** Keeps a backlog on the queue, and returns the ids of the messages. */
    private static List<String> sendUntil(AtomicBoolean done) throws Exception {
        List<String> ids = new ArrayList<>();
        try (JMSContext context = installation.connect()) {
            while (!done.get()) {
                Message order = context.createTextMessage("order");
                context.createProducer().send(context.createQueue("ORDERS"), order);
                ids.add(order.getJMSMessageID());
                if (ids.size() % 50 == 0) {
                    await().until(() -> queueManager.queue("ORDERS").depth() < 100);
                }
            }
        }
        return ids;
    }

    private static List<String> billed() throws Exception {
        return Pattern.compile("billed (ID:\\w+)").matcher(server.log()).results().map(line -> line.group(1)).toList();
    }

    @Test
    @Tag("applications")
    void theOrderExamplesPortIsCreatedEntirelyInTheAdminConsole() throws Exception {
        createOrderPools();
        NewAdminObjectScreen screen = new NewAdminObjectScreen(browser, server.adminPort(), TARGET);
        screen.create("jms/Orders", "jakarta.jms.Queue", Map.of("baseQueueName", "ORDERS.IN"));
        screen.create("jms/OrderReplies", "jakarta.jms.Queue",
                Map.of("baseQueueName", "ORDERS.REPLY", "targetClient", "MQ", "CCSID", "500"));
        screen.create("lp/OrderPort", "io.github.backstop.ra.ListenerPortSettings", Map.of("listenerPort", "OrderPort",
                "connectionFactoryLookup", "jms/OrdersQCF", "destinationLookup", "jms/Orders", "maximumRetries", "2"));
        server.asadmin("deploy", ARCHIVES.resolve("order-service.jar").toString());
        try {
            send("ORDERS.IN", "A1,BOLT,5");
            send("ORDERS.IN", "P1,ANVIL,1");

            await().untilAsserted(() -> assertThat(backstop("show", "OrderPort"))
                    .contains("state: STOPPED", "2 failed deliveries", "no such item: ANVIL"));
            assertThat(queueManager.queue("ORDERS.REPLY").browse()).filteredOn(QueuedMessage::available)
                    .extracting(reply -> new String(reply.data(), "IBM500")).containsExactly("ACCEPTED A1");
        } finally {
            server.asadmin("undeploy", "order-service");
        }
    }

    private static void createOrderPools() throws Exception {
        String url = "jdbc:h2:" + Files.createTempDirectory(TARGET, "database").resolve("orders");
        try (var database = DriverManager.getConnection(url, "orders", "orders");
                Statement statement = database.createStatement()) {
            statement.execute(Files.readString(Path.of("../../examples/orders/setup/schema.sql")));
        }
        server.asadmin("create-jdbc-connection-pool", "--restype", "javax.sql.XADataSource", "--datasourceclassname",
                "org.h2.jdbcx.JdbcDataSource", "--property",
                "user=orders:password=orders:URL=" + url.replace(":", "\\:"), "OrdersDatabase");
        server.asadmin("create-jdbc-resource", "--connectionpoolid", "OrdersDatabase", "jdbc/Orders");
        server.asadmin("create-connector-connection-pool", "--raname", "backstop", "--connectiondefinition",
                "jakarta.jms.QueueConnectionFactory", "--transactionsupport", "XATransaction", "OrdersQCF");
        server.asadmin("create-connector-resource", "--poolname", "OrdersQCF", "jms/OrdersQCF");
    }

    @Test
    void deadLettersAreExplainedAndSentBackInThePage() throws Exception {
        awaitPort("LP.ORDERS");
        for (String text : List.of("fits", "one too many", "another")) {
            send("topic://rates", text);
        }
        assertThat(depths()).containsExactly(1, 2);
        installation.logIn(Installation.OPERATOR, "");
        DeadLettersScreen screen = new DeadLettersScreen(browser, TARGET);
        screen.visit("http://127.0.0.1:" + server.httpPort() + "/backstop/dead-letters?name=LP.ORDERS");
        screen.awaitLetters(2, "RATES at QM1: the queue was full", "MQRC_Q_FULL 2053");
        screen.open("MQDLH", "DestQName", "MQRFH2", "one too many");
        screen.sendFirstBack("it stays: queue RATES at QM1: MQRC_Q_FULL 2053");
        screen.awaitLetters(2, "MQRC_Q_FULL 2053");

        screen.fill("filter", "DESTQ(RATES) REASON(MQRC_Q_FULL)");
        screen.click("try-redrive");
        screen.awaitAnswer("2 of 2 messages would be sent back");
        assertThat(depths()).containsExactly(1, 2);

        queueManager.mqsc("ALTER QLOCAL(RATES) MAXDEPTH(10)");
        screen.fill("perSecond", "0.001");
        screen.sendBack();
        screen.awaitState("RUNNING", "1 of");
        screen.click("cancel-redrive");
        screen.awaitState("CANCELLED", "1 of");
        screen.awaitLetters(1, "MQRC_Q_FULL 2053");
        assertThat(depths()).containsExactly(2, 1);

        screen.fill("perSecond", "");
        screen.sendBack();
        screen.awaitState("DONE", "1 of 1");
        screen.awaitLetters(0, "No dead letter");
        assertThat(depths()).containsExactly(3, 0);
    }

    private static List<Integer> depths() {
        return List.of(queueManager.queue("RATES").depth(), queueManager.queue("DLQ").depth());
    }

    private void startInBackstopsConsole() throws Exception {
        installation.logIn(Installation.OPERATOR, PORT_PAGE);
        browser.awaitText("#list", "shown above");
        browser.awaitCount("[data-action=delete]", 1);
        browser.resize(1280, 900);
        browser.visit(installation.url(""));
        browser.awaitTrue("two lines, with room for 60 characters of the cause", """
                const row = document.querySelector("[data-port='LP.ORDERS']");
                const cause = row.querySelector('.below bdi');
                cause.textContent = cause.textContent.padEnd(60, 'x').slice(0, 60);
                return row.offsetHeight <= 50 && cause.scrollWidth <= cause.clientWidth;""");
        browser.resize(1440, 900);
        browser.photograph(TARGET.resolve("backstop-stopped.png"));
        browser.click("[aria-label='Start LP.ORDERS']");
    }

    private void setInThePage(String property, String value) throws Exception {
        browser.visit("http://127.0.0.1:" + server.adminPort() + "/common/index.jsf");
        browser.awaitTrue("the console's first page", "return document.readyState === 'complete'"
                + " && document.title.includes('Payara')");
        browser.visit("http://127.0.0.1:" + server.adminPort() + "/common/applications/applications.jsf");
        browser.awaitTrue("the deployed EAR", "return document.body.innerText.includes('backstop-no-rar')");
        browser.photograph(TARGET.resolve("applications.png"));
        browser.visit("http://127.0.0.1:" + server.adminPort() + "/jca/adminObjectEdit.jsf?name=lp/orders");
        browser.awaitTrue("the table of properties", NAMES + "return names().some(e => e.value === arguments[0])",
                property);
        browser.run(NAMES + "const name = names().find(e => e.value === arguments[1]);"
                + "const field = name.closest('tr').querySelectorAll('input[type=text]')[1];"
                + "field.scrollIntoView();"
                + "field.value = arguments[0]; field.dispatchEvent(new Event('change', {bubbles: true}));",
                value, property);
        browser.photograph(TARGET.resolve("admin-object.png"));
        browser.run("const save = [...document.querySelectorAll('input[type=submit], button')]"
                + ".find(e => /save/i.test(e.value || e.textContent)); save.click();");
        browser.awaitTrue("the page to say that it is saved",
                "return /successfully saved/i.test(document.body.innerText)");
        browser.photograph(TARGET.resolve("admin-object-saved.png"));
    }

    private static final String NAMES = "const names = () => [...document.querySelectorAll('input[type=text]')];";
}
