// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Upgrades the last release's Spring Boot example and its console, as docs/reference/upgrading.md says. */
@Tag("spring")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // it may have to build that release
class SpringUpgradeIT {
    private static final String EXAMPLE = "examples/spring-boot";
    private static final String BACKOUT = "ORDERS.BOQ";
    private static final String TRASH = "ORDERS.TRASH";

    private final int consolePort = FreePorts.one();
    private Installation shop;
    private HttpServer prices;

    @BeforeEach
    void install() throws Exception {
        prices = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        prices.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        prices.start();
        shop = new Installation("SpringUpgradeIT", LastRelease.zip());
        shop.queues().mqsc("""
                DEFINE CHANNEL(DEV.APP.SVRCONN) CHLTYPE(SVRCONN) MCAUSER('orders')
                DEFINE QLOCAL(CONFIRMATIONS)
                SET AUTHREC PROFILE('CONFIRMATIONS') OBJTYPE(QUEUE) PRINCIPAL('orders') AUTHADD(PUT,INQ)
                """);
        Files.createSymbolicLink(shop.file("payara-micro.jar"), Payara7.jar());
        Files.copy(shop.file("deploy/postgresql.jar"), shop.file("postgresql.jar"));
        shop.set("JAVA_HOME", Payara7.java().getParent().getParent());
        shop.putOnPath(Payara7.java().getParent());
        shop.set("BACKSTOP_URL", "http://127.0.0.1:" + consolePort + "/backstop");
    }

    @AfterEach
    void stop() throws Exception {
        prices.stop(0);
        shop.close();
    }

    @Test
    void theJournalTheTrashAnUnfinishedJobAndAStopComeThrough() throws Exception {
        ConsoleAccess console = shop.console(consolePort);
        String delete;
        UnfinishedJob move;
        try (ServerProcess application = buildAndStart(); ServerProcess server = startTheConsole()) {
            awaitThePort(application, server, LastRelease.VERSION);
            shop.queues().send("ORDERS", List.of("1", "unwanted"));
            await().untilAsserted(() -> assertThat(console.run("failed-messages --json --fleet"))
                    .contains("NumberFormatException"));
            await().untilAsserted(() -> assertThat(shop.queues().depth("CONFIRMATIONS")).isOne());
            delete = console.deleteFailed("--fleet " + shop.queues().id(BACKOUT, "unwanted"));
            console.run("stop-everywhere ORDERS");
            move = new UnfinishedJob(shop, console, BACKOUT, "--fleet");
        }
        shop.queues().send("ORDERS", List.of("2"));

        shop.change(EXAMPLE + "/pom.xml", LastRelease.VERSION, Installation.RELEASE);
        shop.replaceTheFiles();

        try (ServerProcess application = buildAndStart(); ServerProcess server = startTheConsole()) {
            awaitThePort(application, server, Installation.RELEASE);
            await().untilAsserted(() -> assertThat(console.run("fleet ORDERS --json"))
                    .contains("\"stoppedBy\":\"OPERATOR\""));
            assertThat(shop.queues().texts("ORDERS")).containsExactly("2");
            move.resume(console);

            assertThat(shop.queues().texts(TRASH)).containsExactly("unwanted");
            console.run("job-undo " + delete);
            assertThat(shop.queues().texts(BACKOUT)).containsExactly("unwanted");
            await().untilAsserted(() -> assertThat(console.run("failed-messages --json --fleet"))
                    .contains("NumberFormatException"));

            console.run("start-everywhere ORDERS");
            await().untilAsserted(() -> assertThat(shop.queues().texts("CONFIRMATIONS"))
                    .containsExactly("confirmed 1", "confirmed 2"));
            assertThat(shop.database().query("select number from orders")).containsExactlyInAnyOrder("1", "2");
        }
    }

    /** Takes Backstop's artifacts from the distribution, and other downloads from the build's repository. */
    private ServerProcess buildAndStart() throws IOException {
        shop.run("mkdir -p repository; cp -R maven/io repository; mvn -B -ntp -f " + EXAMPLE
                + " \"-Dmaven.repo.local=$PWD/repository\" -Dmaven.repo.local.tail=\"$HOME\"/.m2/repository compile"
                + " dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile=target/classpath");
        Path target = shop.file(EXAMPLE + "/target");
        return new Command(shop.site().directory(), "application", Payara7.java(), "-cp",
                target.resolve("classes") + ":" + Files.readString(target.resolve("classpath")),
                "example.orders.OrdersApplication", "--server.port=0",
                "--mq.connection-name=127.0.0.1(" + shop.queues().port() + ")",
                "--prices.url=http://127.0.0.1:" + prices.getAddress().getPort(),
                "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + shop.database().port() + "/postgres?user=shop",
                "--backstop.journal.data-source=dataSource", "--backstop.state-directory=" + shop.file("state"))
                .start();
    }

    private ServerProcess startTheConsole() {
        return shop.shell("java @setup/console/micro.args --port " + consolePort).start();
    }

    private void awaitThePort(ServerProcess application, ServerProcess server, String release) {
        application.awaitOutput("Started OrdersApplication");
        PayaraMicro.awaitStart(server);
        ConsoleAccess console = shop.console(consolePort);
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(console.run("servers").lines().filter(line -> line.contains("PRESENT"))).hasSize(2)
                    .allMatch(line -> line.contains(release));
            assertThat(console.run("ports --fleet")).contains("ORDERS");
        });
    }
}
