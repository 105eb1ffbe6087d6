// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.ProductionPayara.Kind;
import io.github.backstop.servers.booking.WaitingBean;
import io.github.backstop.testing.database.DatabaseProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** With the production set-up, orderly stops at bad moments leave one row for each message, and move nothing. */
@Tag("recovery")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class PayaraStopsIT {
    private static final int CRASHES_THAT_MOVE_A_MESSAGE = 4;

    private final List<String> sent = new ArrayList<>();
    private Installation shop;
    private ChaosDatabaseNetwork network;
    private ProductionPayara server;

    @BeforeEach
    void install(TestInfo test) throws IOException, SQLException {
        shop = new Installation("PayaraStopsIT-" + test.getTestMethod().orElseThrow().getName(), Distribution.ZIP);
        network = new ChaosDatabaseNetwork(DatabaseProduct.POSTGRESQL, shop.database().port());
        shop.export("DB_PORT", String.valueOf(network.port()));
        shop.change("setup/production/payara.asadmin", "maximumSessions=1",
                "maximumSessions=8:otherProperties=drainTimeout\\=1");
        shop.queues().mqsc("DEFINE QLOCAL(" + WaitingBean.REPLIES + ")");
        shop.queues().mqsc("SET AUTHREC PROFILE('" + WaitingBean.REPLIES
                + "') OBJTYPE(QUEUE) PRINCIPAL('orders') AUTHADD(PUT)");
        new Archive().classes("", WaitingBean.class).write(shop.file("deploy/sample.jar"));
        server = new ProductionPayara(Kind.MICRO_6, shop);
        server.install();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable part : Arrays.asList(server, network, shop)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @Test
    void stopsDuringADeliveryAreNoCrashes() throws Exception {
        Path hang = Files.createFile(shop.file(WaitingBean.HANG));
        send(List.of("slow order"));

        for (int stop = 1; stop <= CRASHES_THAT_MOVE_A_MESSAGE; stop++) {
            await().until(() -> Files.notExists(hang));
            server.stop();
            assertThat(server.process().output()).contains("BSTP0021W");
            if (stop < CRASHES_THAT_MOVE_A_MESSAGE) {
                Files.createFile(hang);
            }
            PayaraMicro.awaitStart(server.start());
        }

        assertExactLedger();
    }

    @Test
    void aCommitThatMetAnUnwritableDiskSurvivesALaterStop() throws Exception {
        // Unlike permissions, a file in the directory's place also stops root.
        Path decisions = Files.createFile(server.directory().resolve("backstop/postgresql"));
        network.holdCommits();
        send(IntStream.range(0, 20).mapToObj(number -> "order " + number).toList());
        await().until(network::isHolding);
        shop.database().stop("fast");
        await().until(() -> unsavedCommits() >= 2);
        // Eight sessions have just made the server's first commits. Unguarded, those can damage its log.
        assertThat(server.process().output()).doesNotContain("BSTP2100W");
        assertThat(server.directory().resolve("logs/server/tx").toFile().list()).contains("control")
                .doesNotContain("extent.000");

        Files.delete(decisions);
        await().untilAsserted(() -> assertThat(decisions.toFile().list((directory, name) -> name.endsWith(".commit")))
                .hasSize(unsavedCommits()));
        server.stop();
        shop.database().start();
        PayaraMicro.awaitStart(server.start());

        assertExactLedger();
        // A resumed rollback stays for ten minutes, in case its prepare is late.
        await().untilAsserted(() -> assertThat(decisions.toFile().list()).allMatch(name -> name.endsWith(".rollback")));
    }

    private int unsavedCommits() {
        return (int) server.process().output().lines().filter(line -> line.matches(".*BSTP2813E.* to commit .*"))
                .count();
    }

    private void send(List<String> orders) {
        sent.addAll(orders);
        shop.queues().send("ORDERS", orders);
    }

    private void assertExactLedger() {
        await().until(() -> shop.queues().depth("ORDERS") == 0);
        assertThat(shop.queues().texts("ORDERS.BOQ")).isEmpty();
        await().untilAsserted(() -> {
            assertThat(shop.database().inDoubt()).isEmpty();
            assertThat(shop.rows()).containsExactlyInAnyOrderElementsOf(sent);
            assertThat(shop.queues().texts(WaitingBean.REPLIES)).containsExactlyInAnyOrderElementsOf(sent);
        });
    }
}
