// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.ChaosNetwork.Step;
import io.github.backstop.servers.booking.Ledger;
import io.github.backstop.servers.booking.OwnLoginServlet;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shipped set-up without its port. A servlet books a row, and sends with its own login. */
@Timeout(value = 15, unit = TimeUnit.MINUTES) // each step has a limit of its own
@Tag("recovery")
class LibertyIdleRecoveryIT {
    private static final String FACTORY = """
            <server>
              <jmsConnectionFactory id="shipping" jndiName="jms/shipping">
                <properties.backstop/>%s
              </jmsConnectionFactory>
            </server>""";

    private final int http = FreePorts.one();
    private Site site;
    private ServerProcess server;

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void aCommitWaitsForThePrintedLoginAndThenSurvivesAKill(@TempDir Path temporary) throws Exception {
        try (PasswordQueues manager = new PasswordQueues(temporary); ChaosDatabase database = new ChaosDatabase();
                ChaosNetwork network = new ChaosNetwork(manager.queues().port())) {
            install(network.port(), database.port());
            server = new Liberty().launch(site).awaitOutput("CWWKZ0001I");

            assertThat(book("refused")).contains("RollbackException");
            assertThat(database.rows()).isEmpty();
            assertThat(database.inDoubt()).isEmpty();
            assertThat(manager.queues().depth("SENT")).isZero();
            String login = "<recoveryAuthData user=\"USER\" password=\"PASSWORD\"/>";
            server.awaitOutput("BSTP0455E");
            assertThat(server.output()).contains("NO_RECOVERY_LOGIN", login + " to jms/shipping");

            writeFactory(login.replace("USER", "orders").replace("PASSWORD", "sesame"));
            server.awaitOutput("CWWKG0017I");
            await().until(() -> book("fixed").equals("committed"));
            killInACommit(network);
            assertThat(manager.queues().texts("SENT")).containsExactly("fixed");

            Files.move(site.directory().resolve("server.log"), site.directory().resolve("killed.log"));
            server = new Liberty().launch(site);
            await().untilAsserted(() -> {
                assertThat(manager.queues().texts("SENT")).containsExactly("fixed", "killed");
                assertThat(database.rows()).containsExactlyInAnyOrder("fixed", "killed");
            });
        }
    }

    private void install(int mqPort, int databasePort) throws IOException {
        site = Site.prepare(getClass().getSimpleName(), "", mqPort, List.of());
        ChaosDatabase.copyLibraries(site);
        site.write(RecoveryGuardContract.shipped("liberty.xml").replace("9080", String.valueOf(http))
                .replace("1414", String.valueOf(mqPort)).replaceFirst("(?s)<jmsQueue .*", "")
                + "<application location='${BACKSTOP_HOME}/shop.war'/><include location='factory.xml'/></server>",
                Liberty.SERVER + "server.xml");
        site.write(RecoveryGuardContract.shipped("production/postgresql.xml").replace("/deploy", ""),
                Liberty.SERVER + "configDropins/defaults/database.xml");
        site.write("""
                BACKSTOP_HOME=%s
                OPERATOR_PASSWORD=unused
                DB_HOST=127.0.0.1
                DB_PORT=%d
                DB_NAME=postgres
                DB_USER=ledger
                DB_PASSWORD=ledger
                """.formatted(site.directory(), databasePort), Liberty.SERVER + "server.env");
        writeFactory("");
        new Archive().classes("WEB-INF/classes/", Ledger.class, OwnLoginServlet.class)
                .write(site.directory().resolve("shop.war"));
    }

    private void writeFactory(String login) {
        site.write(FACTORY.formatted(login), Liberty.SERVER + "factory.xml");
    }

    /** The server has logged its decision, and the queue manager has not heard it. */
    private void killInACommit(ChaosNetwork network) {
        try (ChaosNetwork.Trap trap = network.hold(Step.COMMIT, false, 0)) {
            new Thread(new FutureTask<>(() -> book("killed")), "unanswered request").start();
            await().until(trap::isHolding);
            ProcessHandle java = server.java();
            server.kill();
            await().until(() -> server.hasEnded() && java.info().command().isEmpty());
            network.cut();
        }
    }

    private String book(String text) throws IOException, InterruptedException {
        return Http.get(http, "/shop/book?" + text);
    }
}
