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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A new user takes the domain of the first port through docs/guide/production.md, and goes on using its forms. */
@Tag("domains")
@Timeout(value = 20, unit = TimeUnit.MINUTES) // each step has a limit of its own
class ProductionRouteIT {
    private static final String MQ_PASSWORD = "a&b $c:d=e";

    private final Installation installation = new Installation();
    private final int mqPort = FreePorts.one();
    private final Map<String, String> environment = new HashMap<>();
    private Path home;

    @AfterEach
    void close() throws Exception {
        installation.close();
    }

    @Test
    void fourStepsLeadToACleanCheckAndAFormsValueStays() throws Exception {
        makeTheFirstPort();
        run(guide("cp -R setup/example"));
        Files.copy(Installation.ARCHIVES.resolve("postgresql.jar"),
                Files.createDirectories(home.resolve("shop/drivers")).resolve("postgresql.jar"));
        Path keys = home.resolve("examples/orders/setup/keys.sh");
        Files.writeString(keys, Files.readString(keys).replace("mq-secret", "'" + MQ_PASSWORD + "'"));
        for (String start : List.of("sh examples", "cp deploy/sample.jar", "echo ")) {
            run(guide(start));
        }
        try (ServerProcess queueManager = command("qmgr", guide("BACKSTOP_KEY_STORE")).start();
                DatabaseServer database = DatabaseProduct.POSTGRESQL.create()) {
            queueManager.awaitOutput("listening on");
            database.sql("create table invoice (body text)");
            fillIn(database);
            // The tests' domains are not in the installation's directory.
            String install = guide("bin/backstop install payara") + " '" + installation.server().domain() + "'";
            String before = installation.server().domainXml();
            assertThat(run("! " + install)).contains("sample.jar", "maximumRetries", "--overwrite");
            assertThat(installation.server().domainXml()).isEqualTo(before);

            run(install + " --overwrite");
            String put = guide("bin/backstop put");
            run(put);
            awaitRows(database, "hello");

            assertThat(run(guide("bin/backstop check --user"))).contains("Passed: 0 errors and 0 warnings for 1 port")
                    .doesNotContain("ORDER_IMPLIED");
            assertThat(installation.server().domainXml())
                    .doesNotContain("$c:d", "store-secret", DatabaseServer.PASSWORD, "\"sample\"");

            editThePort();
            assertThat(run(install)).contains("LP.ORDERS: the server has keepOrder: true", "Nothing to change");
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

    /** Returns the guide's first command that starts with this text. */
    private String guide(String start) throws IOException {
        return Files.readAllLines(Path.of("../../docs/guide/production.md")).stream()
                .filter(line -> line.startsWith(start)).findFirst().orElseThrow()
                .replace("1414", String.valueOf(mqPort)).replace("mq-secret", "'" + MQ_PASSWORD + "'");
    }

    private void fillIn(DatabaseServer database) throws IOException {
        Path file = home.resolve("shop/backstop.yaml");
        Files.writeString(file, Files.readString(file).replace("(1414)", "(" + mqPort + ")")
                .replace("5432", String.valueOf(database.port()))
                .replace("databaseName: shop", "databaseName: " + database.product().databaseName)
                .replace("user: shop", "user: " + DatabaseServer.USER).replace("archive: ", "archive: ../")
                .replace("sample.jar", "invoices.jar"));
        Files.writeString(home.resolve("shop/secrets.env"), """
                MQ_PASSWORD='%s'
                MQ_STORE_PASSWORD='store-secret'
                DB_PASSWORD='%s'
                OPERATOR_PASSWORD='%s'
                """.formatted(MQ_PASSWORD, DatabaseServer.PASSWORD, installation.password()));
    }

    private void editThePort() {
        Browser browser = installation.browser();
        String console = "http://127.0.0.1:" + installation.server().adminPort();
        browser.visit(console + "/common/index.jsf");
        browser.awaitTrue("the console's first page", "return document.getElementById('treeForm') !== null");
        browser.visit(console + "/jca/adminObjectEdit.jsf?name=lp/orders");
        browser.awaitTrue("the port's form", """
                const row = [...document.querySelectorAll('input[type=text]')].find(e => e.value === 'keepOrder')
                    .closest('tr').querySelectorAll('input[type=text]');
                row[1].value = 'true';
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
