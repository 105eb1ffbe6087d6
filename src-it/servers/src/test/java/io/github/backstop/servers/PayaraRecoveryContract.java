// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.ProductionPayara.Kind;
import io.github.backstop.servers.booking.Payments;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/** Nothing begins on Payara before its recovery has ended. Each server has one test, whose steps share its starts. */
@Tag("recovery")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // many starts; each step has a limit of its own
abstract class PayaraRecoveryContract {
    private static final String RECOVERY_DIED = "BSTP0447E";

    Installation shop;
    PaymentTraffic traffic;
    ProductionPayara server;

    @BeforeEach
    void install() throws Exception {
        shop = new Installation(getClass().getSimpleName(), Distribution.ZIP);
        traffic = new PaymentTraffic(shop);
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable part : Arrays.asList(server, traffic, shop)) {
            if (part != null) {
                part.close();
            }
        }
    }

    /** The crash comes early, because a new transaction would spoil the log record that has its own number. */
    void aLongWaitWithARestartInItLosesAndRepeatsNothing(Kind kind) throws Exception {
        server = new ProductionPayara(kind, shop);
        traffic.bookAtStart("first boot");
        server.install();
        traffic.awaitSingletonAndTimer();
        traffic.killAtCommit(server);
        traffic.toAudit.refuse(true);

        startAndWait(kind);
        server.stop();
        traffic.delayThreeTransactions();
        startAndWait(kind);
        traffic.toAudit.refuse(false);
        traffic.releaseThemAfterRecovery();

        traffic.assertExactLedger();
        assertThat(server.console().attempt("check").out()).contains("Passed:");
    }

    private void startAndWait(Kind kind) throws Exception {
        server.start().awaitOutput(PaymentTraffic.DATABASE_AWAITED).awaitOutput("BSTP0001I");
        traffic.letRecoveryWait(kind.pastItsLimit());
    }

    void aRecoveryThatAnUpdateHasKilledShows() throws Exception {
        traffic.toQueueManager.refuse(true);
        PayaraMicro.awaitStart(server.startWith("setup/micro/update.asadmin"));
        traffic.toQueueManager.refuse(false);

        ConsoleAccess console = server.console();
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() ->
                assertThat(console.attempt("show LP.ORDERS").out()).contains("recovery has died", "Restart the"));
        assertThat(console.attempt("check").out()).contains("ERROR RECOVERY_WAITS, a restart of the server");
        assertThat(console.get("health").body()).contains("backstop-recovery").containsIgnoringCase("restart");
        assertThat(console.get("metrics").body())
                .contains("backstop_recovery_waiting{resource=\"a restart of the server\"} 1");
        server.process().awaitOutput(RECOVERY_DIED);
        server.stop();
    }

    void deletingTheMarkerLetsTheApplicationStart() throws Exception {
        traffic.toAudit.refuse(true);
        traffic.bookAtStart("after a kill");
        String log = server.start().awaitOutput(PaymentTraffic.DATABASE_AWAITED).output();
        await().atMost(ServerProcess.LONGEST_START).until(() -> Files.notExists(shop.file(Payments.AT_START)));
        assertThat(shop.rows()).doesNotContain("after a kill");

        Files.delete(Path.of(Pattern.compile("delete \\[(.+?\\.database)]").matcher(log).results().findFirst()
                .orElseThrow().group(1)));

        traffic.awaitSingletonAndTimer();
        traffic.assertExactLedger();
    }

    /** The second database is still down. */
    void nothingWaitsAfterAnOrderlyStop() throws Exception {
        server.stop();
        traffic.bookAtStart("after a stop");
        server.start();

        traffic.awaitSingletonAndTimer();
        traffic.assertExactLedger();
        assertThat(server.process().output()).doesNotContain(PaymentTraffic.DATABASE_AWAITED, RECOVERY_DIED);
    }
}
