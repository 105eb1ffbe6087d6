// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.RatesCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** EARs with their own adapters go through redeployments and crashes. The steps share the server's starts. */
@Tag("recovery")
@Timeout(value = 20, unit = TimeUnit.MINUTES) // each step has a limit of its own
class PayaraAdapterEarIT {
    /** By then, the second EAR's port is missing. */
    private static final String CHECK = "check --accept ADAPTER_IN_EAR,RECOVERY_GUARD_OFF,NOT_DELIVERING";
    private static final HexFormat HEX = HexFormat.of();

    private Installation shop;
    private ClerkTraffic traffic;
    private AdapterEarPayara server;

    private record Branch(int getFormatId, String global, String qualifier) implements Xid {
        static Branch of(Xid xid) {
            return new Branch(xid.getFormatId(), HEX.formatHex(xid.getGlobalTransactionId()),
                    HEX.formatHex(xid.getBranchQualifier()));
        }

        static List<Branch> namedIn(String report) {
            return Pattern.compile("(\\d+):(\\p{XDigit}{16,}):(\\p{XDigit}+)").matcher(report).results()
                    .map(xid -> new Branch(Integer.parseInt(xid.group(1)), xid.group(2), xid.group(3))).toList();
        }

        /** That server's node id begins with this one's. */
        Branch ofAnotherServer() {
            return new Branch(getFormatId, global + "30", qualifier.replaceFirst("2c..$", "30$0"));
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return HEX.parseHex(global);
        }

        @Override
        public byte[] getBranchQualifier() {
            return HEX.parseHex(qualifier);
        }
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable part : Arrays.asList(server, traffic, shop)) {
            if (part != null) {
                part.close();
            }
        }
    }

    @Test
    void noRowIsWrittenTwice() throws Exception {
        shop = new Installation("PayaraAdapterEarIT", Distribution.ZIP);
        traffic = new ClerkTraffic(shop);
        server = new AdapterEarPayara(shop);
        traffic.ear(AdapterEar.BILLING, "ORDERS").writeForPayara();
        server.install(traffic.network.port());

        recoveryWaitsAlthoughAnotherEarWasRedeployed();
        theCheckWarnsOfTheLayoutAndAcceptsTheApplicationsPool();
        aPortObjectIsRefusedWithTheReason();
        branchesThatRecoveryMissedAreReported();
        server.process().close();
        assertThat(marker()).doesNotExist();
    }

    private void recoveryWaitsAlthoughAnotherEarWasRedeployed() throws Exception {
        traffic.ear("refunds", "REFUNDS").writeForPayara();
        server.run("deploy refunds.ear");
        traffic.awaitDelivery("REFUNDS");
        traffic.start();
        server.run("deploy --force=true refunds.ear");
        assertThat(marker()).exists();

        traffic.killAtCommit(server.process());
        traffic.network.refuse(true);
        server.start().awaitOutput(PaymentTraffic.QUEUE_MANAGER_AWAITED);
        traffic.network.refuse(false);

        traffic.awaitDelivery("REFUNDS");
        traffic.assertExactLedger();
        assertThat(server.process().output()).doesNotContain("BSTP0449E", "BSTP2100W");
    }

    private void theCheckWarnsOfTheLayoutAndAcceptsTheApplicationsPool() throws Exception {
        ConsoleAccess.Result check = server.console().attempt("check");
        assertThat(check.out()).contains("ERROR ADAPTER_IN_EAR", "billing#backstop", "refunds#backstop")
                .contains("WARNING RECOVERY_GUARD_OFF")
                .doesNotContain("NO_RECOVERY_POOL", "ORPHANED_BRANCHES");
        assertThat(check.exitCode()).isOne();
    }

    /** The failed deployment also removes the second EAR, through whose pool Payara would recover. */
    private void aPortObjectIsRefusedWithTheReason() throws Exception {
        new AdapterEar(shop, "refunds", "listenerPortJndi=lp/refunds").writeForPayara();
        assertThat(server.attempt("""
                create-admin-object --raname refunds#backstop --restype io.github.backstop.ra.BackstopListenerPort \
                --property queueName=REFUNDS lp/refunds
                deploy --force=true refunds.ear
                delete-admin-object lp/refunds
                list-applications""")).contains("create-admin-object executed successfully", "deploy failed");

        assertThat(server.process().awaitOutput("BSTP0101E").output()).doesNotContain("does not exist or is disabled")
                .contains("lp/refunds was not found. The adapter refunds#backstop is inside an EAR");
    }

    private void branchesThatRecoveryMissedAreReported() throws Exception {
        traffic.start();
        traffic.killAtCommit(server.process());
        List<Branch> interrupted = traffic.prepared().stream().map(Branch::of).toList();
        Branch foreign = interrupted.get(0).ofAnotherServer();
        traffic.prepare(foreign);
        Path down = shop.site().write("", RatesCache.DOWN);
        server.start().awaitOutput(RatesCache.FAILURE).awaitOutput("RAR5005");
        ClerkTraffic.patiently().until(() -> shop.database().inDoubt().isEmpty());
        Files.delete(down);
        server.run("deploy --force=true billing.ear");

        assertThat(Branch.namedIn(server.process().awaitOutput("BSTP0449E").output())).hasSameElementsAs(interrupted);
        ConsoleAccess console = server.console();
        assertThat(shop.run("\"$JAVA_HOME\"/bin/jstack " + server.process().java().pid())).as("the failed EAR has none")
                .containsOnlyOnce("\"backstop-timer\"").containsOnlyOnce("\"Backstop branch completer\"");
        ChaosNetwork.Trap running = traffic.holdACommit();
        String report = console.attempt(CHECK).out();
        running.release();
        assertThat(report).contains("ERROR ORPHANED_BRANCHES, queue manager QM1");
        assertThat(Branch.namedIn(report)).containsExactlyInAnyOrderElementsOf(interrupted);

        for (Branch reported : Branch.namedIn(report)) {
            traffic.queueManager().commit(reported, false);
        }
        await().pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(console.attempt(CHECK).out()).contains("Passed:"));
        traffic.queueManager().rollback(foreign);
        traffic.assertExactLedger();
    }

    private Path marker() {
        return server.domain().resolve("backstop/QM1.active");
    }
}
