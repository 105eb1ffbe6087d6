// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.github.backstop.servers.booking.DefiningBean;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.DatabaseServer;
import io.github.backstop.testing.database.MySql;
import io.github.backstop.testing.database.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Payara with MySQL's shipped pool, whose user may not scan, beside data sources with other mistakes. */
@Tag("databases")
class PayaraMySqlIT {

    private static final Path SHIPPED = SetupFiles.SHIPPED.resolve("production");
    private static final String QUEUES = "DEFINE QLOCAL(ORDERS) BOTHRESH(0) BOQNAME(BOQ)\nDEFINE QLOCAL(BOQ)";
    private static final String ROWS = "select input from booking";
    private static final String WAITING = "waiting for database shop";

    private final int httpPort = FreePorts.one();
    private final List<String> notifications = new CopyOnWriteArrayList<>();
    private HttpServer webhook;
    private Site site;
    private ConsoleAccess console;

    @BeforeEach
    void startWebhook() throws IOException {
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            notifications.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
    }

    @AfterEach
    void stopWebhook() {
        webhook.stop(0);
    }

    @Test
    void theCheckFindsWhatRecoveryLacksAndAWaitingRecoveryShows() throws Exception {
        try (MySql database = new MySql(); Network network = new Network(database.port());
                ClientQueues queues = new ClientQueues("QM1", QUEUES)) {
            database.start();
            database.sql("create table booking (input varchar(40))");
            database.setClerksPassword("clerk-secret");
            install(queues.port(), database.port(), network.port());
            try (ServerProcess server = start()) {
                queues.send("ORDERS", List.of("jdbc/shop", "java:global/own", "java:app/scoped"));
                await().until(() -> database.sql(ROWS).size() == 3);
                theCheckFailsEachMistake();

                network.interrupt("XA COMMIT", false, () -> queues.send("ORDERS", List.of("java:app/twin")));
                assertThat(server.output()).containsOnlyOnce("BSTP6100W own: data source java:global/own")
                        .containsOnlyOnce("BSTP6100W scoped").doesNotContain("BSTP6100W twin", "BSTP6100W shop");
                server.kill();
                await().until(server::hasEnded);
            }
            network.cut();
            assertThat(database.prepared()).hasSize(1);
            try (ServerProcess server = start()) {
                queues.send("ORDERS", List.of("jdbc/shop"));
                server.awaitOutput("BSTP2816W");
                theWaitShows();

                database.sql("grant XA_RECOVER_ADMIN on *.* to clerk");
                await().untilAsserted(() -> assertThat(database.sql(ROWS)).containsExactlyInAnyOrder(
                        "jdbc/shop", "java:global/own", "java:app/scoped", "java:app/twin", "jdbc/shop"));
                assertThat(database.prepared()).isEmpty();
                theWaitHasEnded();
            }
        }
    }

    private void theCheckFailsEachMistake() throws InterruptedException {
        ConsoleAccess.Result check = console.attempt("check");

        assertThat(check.exitCode()).isOne();
        assertThat(check.out().lines()).as(check.out()).filteredOn(line -> line.matches("[A-Z_ ]+, data source .*"))
                .containsExactlyInAnyOrder("ERROR RECOVERY_SCAN_REFUSED, data source shop",
                        "ERROR NEVER_RECOVERED, data source java:global/own",
                        "ERROR NEVER_RECOVERED, data source java:comp/unwrapped",
                        "ERROR NEVER_RECOVERED, data source java:app/scopedPool",
                        "ERROR UNIQUE_NAME_REPEATED, data source stock",
                        "ERROR UNIQUE_NAME_REPEATED, data source audit");
        assertThat(check.out()).doesNotContain("-secret").contains("XA_RECOVER_ADMIN",
                "ERROR STATE_NOT_KEPT, state directory /dev/shm/backstop-state/jdbc of data source stock");
    }

    private void theWaitShows() throws Exception {
        awaitNotification("firing", WAITING, "To go on without it, delete", "SQLException [SQL state XAE03");
        assertThat(notifications).noneMatch(body -> body.contains("XAER_RMERR"));
        assertThat(console.attempt("show LP.ORDERS").out()).contains(WAITING, "recovery grants", "XAER_RMERR");
        assertThat(console.get("port?name=LP.ORDERS").body()).contains(WAITING);
        assertThat(console.attempt("check").out()).contains("ERROR RECOVERY_WAITS, database shop",
                "ERROR RECOVERY_SCAN_REFUSED, data source shop");
        assertThat(console.get("health").body()).startsWith("{\"status\":\"UP\"").contains("backstop-recovery");
        assertThat(console.get("metrics").body()).contains("backstop_recovery_waiting{resource=\"database shop\"} 1");
    }

    private void theWaitHasEnded() throws Exception {
        awaitNotification("resolved", "no longer waits for database shop");
        assertThat(console.get("health").body()).doesNotContain(WAITING);
        await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(10)).untilAsserted(() ->
                assertThat(console.attempt("check").out()).as("recovery has connected to the domain's pools alone")
                        .contains("java:global/own: whether recovery", "java:app/scopedPool: whether recovery")
                        .doesNotContain("RECOVERY_WAITS", "data source shop:", "RECOVERY_SCAN_REFUSED"));
    }

    private void awaitNotification(String... parts) {
        await().untilAsserted(() -> assertThat(notifications)
                .anySatisfy(body -> assertThat(body).contains("\"recovery_waiting\"").contains(parts)));
    }

    private void install(int mqPort, int databasePort, int networkPort) throws IOException {
        site = Site.prepare("PayaraMySqlIT", "", mqPort, List.of());
        Path directory = site.directory();
        Files.copy(DatabaseServer.jarOf("com.mysql.cj.jdbc.Driver"), directory.resolve("mysql.jar"));
        Files.copy(DatabaseServer.jarOf("io.github.backstop.jdbc.CompletingXADataSource"),
                directory.resolve("backstop-jdbc.jar"));
        try (FileSystem ear = FileSystems.newFileSystem(site.add("backstop-no-rar.ear"))) {
            Files.copy(ear.getPath("backstop-console.war"), directory.resolve("backstop-console.war"));
        }
        new Archive().classes("WEB-INF/classes/", DefiningBean.class)
                .file("WEB-INF/", site.guide("payara/mysql-resources.xml", "glassfish-resources.xml"))
                .write(directory.resolve("shop.war"));
        site.guide("payara/mysql-pools.asadmin", "pools.asadmin", "SHIPPED",
                Files.readString(SHIPPED.resolve("mysql.asadmin")));
        // without TLS, so that the network sees the commit
        site.write("""
                DB_URL=jdbc:mysql://127.0.0.1:%d/books?sslMode=DISABLED&allowPublicKeyRetrieval=true
                DB_HOST=127.0.0.1
                DB_PORT=%d
                DB_NAME=books
                DB_USER=clerk
                DB_PASSWORD=clerk-secret""".formatted(networkPort, databasePort), "server.env");
        site.write("http://127.0.0.1:" + webhook.getAddress().getPort(), "webhook.url");
        String password = UUID.randomUUID().toString();
        console = new ConsoleAccess(httpPort, "operator", site.write(password, "password"));
        site.write("AS_ADMIN_USERPASSWORD=" + password, "operator.password");
        site.write("create-file-user --passwordfile operator.password --groups backstop-operator operator",
                "operator.asadmin");
    }

    private ServerProcess start() {
        return new Command(site.directory(), "server", Path.of(System.getProperty("java.home"), "bin/java"), "-jar",
                Site.server("payara-micro.jar"), "--nocluster", "--disablephonehome", "--port", httpPort,
                "--rootDir", site.directory().resolve("root"), "--addlibs", "mysql.jar:backstop-jdbc.jar",
                "--prebootcommandfile", SHIPPED.resolve("preboot.asadmin").toAbsolutePath(),
                "--postbootcommandfile", "pools.asadmin", "--postdeploycommandfile", "operator.asadmin")
                .start().awaitOutput("ready in");
    }
}
