// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.InvoicingBean;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the commands of docs/guide/production.md in the distribution, up to a clean check and a processed message. */
class ProductionPageIT {
    /** Of the console's user. Payara's file realm refuses a space. */
    private static final String PASSWORD = "a&b$c" + UUID.randomUUID();
    private static final String SECRET = "a&b $c d";
    private static final String NOT_SCANNED = "shop: whether recovery may list";
    static final String BINDING = "examples/sample-bean/src/main/resources/META-INF/jboss-ejb3.xml";

    private final int mqPort = FreePorts.one();
    private final int httpPort = FreePorts.one();
    private final Map<String, String> environment = new HashMap<>();
    private Chat chat;
    private Site site;
    private ChaosDatabase database;
    private ServerProcess queueManager;

    @BeforeEach
    void prepare() throws Exception {
        site = Distribution.unpack(Site.prepare("ProductionPageIT", "", mqPort, List.of()).directory(), mqPort);
        database = new ChaosDatabase();
        database.execute("create user shop");
        database.execute("create table invoice (body text unique deferrable initially deferred, seconds_left integer);"
                + "grant all on invoice to shop");
        change("settings.sh", "DB_NAME=shop", "DB_NAME=postgres");
        ChaosDatabase.copyDriver(site.directory().resolve("deploy"));
        change("settings.sh", "5432", database.port());
        environment.putAll(Map.of("MQSERVER", "SYSTEM.DEF.SVRCONN/TCP/127.0.0.1(" + mqPort + ")",
                "BACKSTOP_PASSWORD_FILE", site.write(PASSWORD, "password").toString()));
        change("settings.sh", "(mq|store|db)-secret", Matcher.quoteReplacement(SECRET));
        String keys = "examples/orders/setup/keys.sh";
        site.write(withOwnPassword(Distribution.read(site, keys)), keys);
        chat = new Chat();
        setTheOptionalVariables();
        queueManager = shell("qmgr", withOwnPassword(page("cp -R setup/example", "sh examples", "cp deploy/sample.jar",
                "echo mq-secret", "BACKSTOP_KEY_STORE"))).start().awaitOutput("listening on");
    }

    private static String withOwnPassword(String script) {
        return script.replaceAll("(store|mq)-secret", Matcher.quoteReplacement("'" + SECRET + "'"));
    }

    private void setTheOptionalVariables() throws IOException {
        String path = "setup/production/settings.sh";
        site.write(Distribution.read(site, path).replaceAll("# (export (BACKSTOP_WEBHOOK|MQ_KEEP_ORDER))", "$1")
                .replace("https://chat.example.com/hook", chat.url()), path);
    }

    @AfterEach
    void stop() throws Exception {
        try {
            chat.close();
            queueManager.close();
        } finally {
            database.close();
        }
    }

    @Test
    @Tag("servers")
    void payara7() throws Exception {
        Files.copy(Payara7.jar(), site.directory().resolve("payara-micro.jar"));
        site.write("AS_ADMIN_USERPASSWORD=" + PASSWORD, "operator.password");
        environment.put("PATH", Payara7.java().getParent() + ":" + System.getenv("PATH"));
        String start = page("sh setup/production/payara-node-id.sh", ". setup", "cat ",
                "java @setup/production/micro.args --") + " --port " + httpPort;
        useOwnBean(new Archive());
        try (ServerProcess server = shell("server-1", start).start()) {
            PayaraMicro.awaitStart(server);
            assertThat(deliverAndPassTheCheck(httpPort)).doesNotContain("H2Pool", "__TimerPool", NOT_SCANNED);
            killDuringAPrepare(server);
        }
        try (ServerProcess server = shell("server-2", start).start()) {
            PayaraMicro.awaitStart(server);
            await().untilAsserted(() -> assertThat(database.query("select body from invoice where seconds_left "
                    + "between 1 and 120")).containsExactlyInAnyOrder("hello", "interrupted"));
            assertThat(database.inDoubt()).isEmpty();
            passTheCheck();
        }
    }

    @Test
    void liberty() throws IOException {
        site.copy(Site.server("liberty"), "wlp");
        site.write("<server><httpEndpoint id='defaultHttpEndpoint' host='127.0.0.1' httpPort='" + httpPort
                + "' httpsPort='-1'/></server>", "wlp/usr/servers/production/configDropins/overrides/port.xml");
        environment.putAll(CurrentJava.ENVIRONMENT);
        run("chmod +x wlp/bin/server; mkdir shop/drivers; cp deploy/postgresql.jar shop/drivers");
        site.write(Distribution.read(site, "shop/backstop.yaml").replace("5432", String.valueOf(database.port()))
                .replace("databaseName: shop", "databaseName: postgres"), "shop/backstop.yaml");
        site.write(Distribution.read(site, "shop/secrets.env").replace("# BACKSTOP_", "BACKSTOP_")
                .replace("https://chat.example.com/hook", chat.url())
                .replace("OPERATOR_PASSWORD=", "OPERATOR_PASSWORD='" + PASSWORD + "'")
                .replace("_PASSWORD=\n", "_PASSWORD='" + SECRET + "'\n"), "shop/secrets.env");
        try {
            assertThat(run(page("bin/backstop render", "bin/backstop install liberty")))
                    .contains("LP.ORDERS: Started").doesNotContain(SECRET, PASSWORD);
            assertThat(ListeningSockets.of(site.processesOf("wlp"))).isNotEmpty()
                    .allMatch(ListeningSockets::isLoopback);
            assertThat(deliverAndPassTheCheck(httpPort)).as("the sample bean uses no database").contains(NOT_SCANNED);
        } finally {
            site.processesOf("wlp").forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Returns what {@link InvoicingBean} needs on WildFly. */
    static Archive wildFlyDescriptors(Site site) throws IOException {
        return new Archive().file("META-INF/", site.directory().resolve(BINDING)).text("META-INF/ejb-jar.xml", """
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0"><enterprise-beans><message-driven>
                  <ejb-name>InvoicingBean</ejb-name>
                  <resource-ref>
                    <res-ref-name>shop</res-ref-name><res-type>javax.sql.DataSource</res-type>
                    <lookup-name>java:/jdbc/shop</lookup-name>
                  </resource-ref>
                </message-driven></enterprise-beans></ejb-jar>""");
    }

    private void useOwnBean(Archive descriptors) throws IOException {
        descriptors.classes("", InvoicingBean.class).write(site.directory().resolve("deploy/sample.jar"));
    }

    /** PostgreSQL checks the deferred constraint while it prepares, and waits there for the rival row. */
    private void killDuringAPrepare(ServerProcess server) throws Exception {
        try (Connection rival = database.connect(); Statement statement = rival.createStatement()) {
            rival.setAutoCommit(false);
            statement.execute("insert into invoice values ('interrupted')");
            run(page("bin/backstop put").replace("hello", "interrupted"));
            await().until(() -> !database.query("select pid from pg_locks where not granted").isEmpty());
            server.kill();
            await().until(server::hasEnded);
        }
        await().until(() -> database.inDoubt().size() == 1);
    }

    /** Returns the check's report. */
    private String deliverAndPassTheCheck(int port) throws IOException {
        environment.put("BACKSTOP_URL", "http://127.0.0.1:" + port + "/backstop");
        run(page("bin/backstop put"));
        String show = "bin/backstop show LP.ORDERS --json --user operator";
        await().ignoreExceptions().untilAsserted(() -> assertThat(run(show)).contains("\"committed\":1"));
        chat.awaitTest(() -> run("bin/backstop test-webhook --user operator"));
        return passTheCheck();
    }

    private String passTheCheck() throws IOException {
        String check = page("bin/backstop check --user");
        String report = await().ignoreExceptions().until(() -> run(check),
                text -> text.contains("Passed: 0 errors and 0 warnings for 1 port"));
        assertThat(report).doesNotContainPattern(", data source \\S*shop");
        assertThat(report).as("keepOrder is in force").doesNotContain("ORDER_IMPLIED");
        return report;
    }

    private void change(String file, String shipped, Object own) throws IOException {
        String path = "setup/production/" + file;
        site.write(Distribution.read(site, path).replaceAll("\\b" + shipped + "\\b", String.valueOf(own)), path);
    }

    /** Returns the page's commands that start with these texts. */
    private String page(String... prefixes) throws IOException {
        StringBuilder script = new StringBuilder();
        for (String prefix : prefixes) {
            List<String> lines = Distribution.read(site, "docs/guide/production.md").lines()
                    .filter(line -> line.startsWith(prefix)).toList();
            assertThat(lines).as("commands that start with " + prefix).isNotEmpty();
            lines.forEach(line -> script.append('\n').append(line));
        }
        return script.toString();
    }

    private String run(String script) {
        Command command = shell("backstop", script);
        command.run();
        return command.text();
    }

    private Command shell(String name, String script) {
        return new Command(site.directory(), name, "bash", "-ec", script).with(environment);
    }
}
