// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.ActiveMqConfirmingBean;
import io.github.backstop.servers.booking.ConfirmingBean;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.Branch;
import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Payara is killed at the database's commit, and starts again while the database is down. */
@Tag("recovery")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class PayaraRestartsIT {
    private static final String WAITS = "BSTP2816W";

    private final ClientQueues queues = new ClientQueues("QM1", """
            DEFINE QLOCAL(ORDERS) BOTHRESH(0) BOQNAME(BOQ)
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(REPLIES)""");
    private DatabaseProduct product;
    private ChaosDatabase database;
    private Network network;
    private List<String> libraries;
    private Site site;
    private ServerProcess server;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable part : Arrays.asList(server, network, database, queues)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "POSTGRESQL"})
    void aRestartWhileRecoveryWaitsKeepsTheRow(DatabaseProduct kind) throws Exception {
        install(kind, List.of(), ConfirmingBean.class, "payara/restarts.asadmin");
        killAtCommit(() -> queues.send("ORDERS", List.of("first")));
        restart().awaitOutput(WAITS).close();
        assertThat(markers()).hasSize(2);

        restart().awaitOutput(WAITS);
        database.start();
        awaitBooked(queues::texts, "first");

        nothingWaitsAfterAnOrderlyStop();
    }

    private void nothingWaitsAfterAnOrderlyStop() throws Exception {
        queues.send("ORDERS", List.of("second"));
        awaitBooked(queues::texts, "first", "second");
        database.stop("fast");
        server.close();
        assertThat(markers()).isEmpty();

        // recovery logs this for a pool that it goes on without
        assertThat(restart().awaitOutput("datasource.xadatasource_error").output()).doesNotContain(WAITS);
    }

    @Test
    void recoveryWaitsWithoutABranchAtIbmMq() throws Exception {
        try (ActiveMq broker = new ActiveMq()) {
            install(DatabaseProduct.MARIADB, List.of(broker), ActiveMqConfirmingBean.class, "payara/activemq.asadmin",
                    "activemq-beans.jar", "shop.jar");
            killAtCommit(() -> broker.send("ORDERS", List.of("first")));
            assertThat(markers()).singleElement().asString().startsWith("shop-");

            restart().awaitOutput(WAITS);
            database.start();
            awaitBooked(broker::texts, "first");
            server.kill();
        }
    }

    private void killAtCommit(Branch.Call send) throws Exception {
        network.interrupt(product.commit, false, send);
        server.kill();
        await().until(server::hasEnded);
        assertThat(database.inDoubt()).hasSize(1);
        network.cut();
        database.stop("fast");
    }

    private void awaitBooked(Function<String, List<String>> texts, String... inputs) {
        await().untilAsserted(() -> {
            assertThat(database.inDoubt()).isEmpty();
            assertThat(database.rows()).containsExactly(inputs);
            assertThat(texts.apply("REPLIES")).containsExactly(inputs);
            assertThat(texts.apply("ORDERS")).isEmpty();
        });
    }

    private String[] markers() {
        return site.directory().resolve("root/backstop").toFile()
                .list((directory, name) -> name.endsWith(".active") || name.endsWith(".database"));
    }

    private void install(DatabaseProduct kind, List<Provider> providers, Class<?> bean, String commands,
                         String... changes) throws Exception {
        product = kind;
        database = new ChaosDatabase(kind);
        network = new Network(database.port());
        site = Site.prepare("PayaraRestartsIT", "", queues.port(), providers);
        libraries = ChaosDatabase.copyLibraries(site, kind);
        ChaosSetup setup = new ChaosSetup(site, ChaosPool.of(kind), libraries);
        setup.writeVariables(network.port());
        new Archive().classes("", bean).write(site.directory().resolve("shop.jar"));
        site.write("set configs.config.server-config.transaction-service.automatic-recovery=true\n"
                + setup.database("asadmin")
                + Files.readString(site.guide(commands, "port.asadmin", changes)), "setup.asadmin");
        launch();
    }

    private ServerProcess restart() throws IOException {
        Files.move(site.directory().resolve("server.log"),
                site.directory().resolve("server-" + server.process().pid() + ".log"));
        return launch();
    }

    private ServerProcess launch() {
        server = PayaraMicro.launch(Path.of(System.getProperty("java.home"), "bin/java"),
                Site.server("payara-micro.jar"), site, site.directory().resolve("setup.asadmin"), FreePorts.one(),
                "--addlibs", String.join(":", libraries));
        PayaraMicro.awaitStart(server);
        return server;
    }
}
