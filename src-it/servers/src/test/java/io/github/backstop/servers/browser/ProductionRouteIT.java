// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.shop.InvoiceBean;
import io.github.backstop.servers.Command;
import io.github.backstop.servers.ServerProcess;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A new user takes the domain of the first port through docs/guide/production.md. */
@Tag("domains")
@Timeout(value = 20, unit = TimeUnit.MINUTES) // each step has a limit of its own
class ProductionRouteIT {
    private static final String MQ_PASSWORD = "a&b $c:d=e";
    private static final String SCRIPT = "sh setup/production/payara.sh";
    private static final String OWN_PROPERTY = "resources.resource-adapter-config.backstop.property.applicationName=";
    /** The edits of postgresql.conf and settings.sh, and the port's form. */
    private static final int STEPS_WITHOUT_A_COMMAND = 3;

    private final Installation installation = new Installation();
    private final int mqPort = FreePorts.one();
    private final Map<String, String> environment = new HashMap<>();
    private Path home;

    @AfterEach
    void close() throws Exception {
        installation.close();
    }

    @Test
    void elevenStepsWithOneFormLeadToACleanCheck() throws Exception {
        makeTheFirstPort();
        Queue<String> commands = commandsOfTheRoute();
        assertThat(commands.size() + STEPS_WITHOUT_A_COMMAND).isLessThanOrEqualTo(11);

        Path keys = home.resolve("examples/orders/setup/keys.sh");
        Files.writeString(keys, Files.readString(keys).replace("mq-secret", "'" + MQ_PASSWORD + "'"));
        run(commands.remove());
        run(commands.remove());
        try (ServerProcess queueManager = command("qmgr", commands.remove()).start();
                DatabaseServer database = DatabaseProduct.POSTGRESQL.create()) {
            queueManager.awaitOutput("listening on");
            database.sql("create table invoice (body text)");
            editSettings(database);
            mistakesChangeNothing();
            assertThat(commands.remove()).as("the build has fetched it").contains("org.postgresql:postgresql");
            Files.copy(Installation.ARCHIVES.resolve("postgresql.jar"), home.resolve("deploy/postgresql.jar"));
            String script = commands.remove();
            run(script);
            installation.awaitConsole();
            editThePort();
            run(commands.remove());
            String put = commands.remove();
            run(put);
            awaitRows(database, "hello");

            assertThat(run(commands.remove())).contains("Passed: 0 errors and 0 warnings for 1 port")
                    .doesNotContain("ORDER_IMPLIED");
            assertThat(commands).isEmpty();
            assertThat(installation.server().domainXml())
                    .doesNotContain("$c:d", "store-secret", DatabaseServer.PASSWORD, "\"sample\"");

            assertThat(run(script)).as("a second run").doesNotContain(" -> ");
            assertThat(installation.server().domainXml()).contains("\"applicationName\" value=\"shop\"");
            run(put.replace("hello", "again"));
            awaitRows(database, "hello", "again");
        }
    }

    private static void awaitRows(DatabaseServer database, String... rows) {
        await().pollInterval(Duration.ofSeconds(1)).atMost(Installation.PATIENCE).untilAsserted(() ->
                assertThat(database.sql("select body from invoice")).containsExactlyInAnyOrder(rows));
    }

    private void makeTheFirstPort() throws Exception {
        home = Files.createTempDirectory(Installation.TARGET, "my downloads");
        environment.put("BUILT", Path.of("../../tools/distribution/target").toAbsolutePath().toString());
        run("unzip -q \"$(ls -t \"$BUILT\"/*-dist.zip | head -1)\"; mv backstop-*/* .");
        String bean = InvoiceBean.class.getName().replace('.', '/') + ".class";
        new Command(home, "jar", "jar", "cf", "invoices.jar", "-C",
                Installation.TARGET.resolve("test-classes"), bean).run();
        RunningPayara server = installation.start().server();
        installation.queueManager().mqsc("DEFINE QLOCAL(ORDERS)");
        installation.createUser("operator", "backstop-operator");
        new NewAdminObjectScreen(installation.browser(), server.adminPort(), home).create("lp/orders",
                "io.github.backstop.ra.BackstopListenerPort",
                Map.of("listenerPort", "LP.ORDERS", "queueName", "ORDERS", "maximumRetries", "3"));
        server.asadmin("deploy", home.resolve("deploy/sample.jar").toString());
        environment.putAll(server.shellVariables());
        environment.putAll(Map.of("MQSERVER", "SYSTEM.DEF.SVRCONN/TCP/127.0.0.1(" + mqPort + ")",
                "BACKSTOP_URL", installation.url(""), "BACKSTOP_PASSWORD_FILE",
                Files.writeString(home.resolve("password"), installation.password()).toString()));
    }

    private Queue<String> commandsOfTheRoute() throws IOException {
        String page = Files.readString(home.resolve("docs/guide/production.md"))
                .replaceAll("(?s)## (A migrated application|Payara Micro).*?\n## ", "")
                .replace("1414", String.valueOf(mqPort)).replace("mq-secret", "'" + MQ_PASSWORD + "'");
        return Pattern.compile("(?s)```sh\n(.*?)```").matcher(page).results().flatMap(block -> block.group(1).lines())
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    private void editSettings(DatabaseServer database) throws IOException {
        Path settings = home.resolve("setup/production/settings.sh");
        Files.writeString(settings, Files.readString(settings).replace("(1414)", "(" + mqPort + ")")
                .replace("mq-secret", MQ_PASSWORD).replace("=5432", "=" + database.port())
                .replace("DB_NAME=shop", "DB_NAME=" + database.product().databaseName)
                .replace("'shop'", DatabaseServer.USER));
    }

    private void mistakesChangeNothing() throws Exception {
        installation.server().asadmin("set", OWN_PROPERTY + "shop");
        String before = installation.server().domainXml();

        assertThat(run("! " + SCRIPT + " postgres")).contains("no file for the database postgres");
        assertThat(run("! " + SCRIPT + " postgresql")).contains("deploy/postgresql.jar is missing");

        assertThat(installation.server().domainXml()).isEqualTo(before);
    }

    private void editThePort() {
        Browser browser = installation.browser();
        String console = "http://127.0.0.1:" + installation.server().adminPort();
        browser.visit(console + "/common/index.jsf");
        browser.awaitTrue("the console's first page", "return document.getElementById('treeForm') !== null");
        browser.visit(console + "/jca/adminObjectEdit.jsf?name=lp/orders");
        browser.awaitTrue("the port's form", """
                const row = [...document.querySelectorAll('input[type=text]')].find(e => e.value === 'maximumRetries')
                    .closest('tr').querySelectorAll('input[type=text]');
                row[0].value = 'keepOrder';
                row[1].value = 'false';
                document.querySelector('input[id$=saveButton]').click();
                return true;""");
        browser.awaitTrue("the port to be saved", "return /successfully saved/i.test(document.body.innerText)");
    }

    private Command command(String name, String line) {
        return new Command(home, name, "sh", "-ec", line).with(environment);
    }

    private String run(String line) {
        Command command = command("command", line);
        command.run();
        return command.text();
    }
}
