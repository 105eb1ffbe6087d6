// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.servers.ProductionPayara.Kind;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The set-up lacks the JVM option, like one from before 0.8.0, so only the adapter removes recovery's time limit. */
@Tag("domains")
@Timeout(value = 20, unit = TimeUnit.MINUTES) // each step has a limit of its own
class UpgradeAfterCrashIT {
    private static final String NO_TIME_LIMIT = "-Dfish.payara.jts.RecoveryResynchTimeout=0";


    @ParameterizedTest
    @EnumSource
    void theNewReleaseRecoversWhenTheQueueManagerIsLate(Kind kind) throws Exception {
        try (Installation shop = new Installation("UpgradeAfterCrashIT", LastRelease.zip());
                PaymentTraffic traffic = new PaymentTraffic(shop);
                ProductionPayara server = new ProductionPayara(kind, shop)) {
            shop.change("setup/production/micro.args", NO_TIME_LIMIT, "");
            shop.change("setup/production/payara.asadmin",
                    "create-jvm-options --target server-config -- " + NO_TIME_LIMIT, "");
            server.install();
            traffic.killAtCommit(server);
            traffic.toQueueManager.refuse(true);

            server.replaceTheFiles();
            server.start().awaitOutput(PaymentTraffic.QUEUE_MANAGER_AWAITED);
            ConsoleAccess console = server.console();
            traffic.letRecoveryWait(kind.pastItsLimit());
            traffic.toQueueManager.refuse(false);

            traffic.assertExactLedger();
            assertThat(console.run("servers")).contains(Installation.RELEASE).doesNotContain(LastRelease.VERSION);
            shop.assertNewDataSource(List.of(server.process().java()));
            ConsoleAccess.Result check = console.attempt("check");
            assertThat(check.out()).contains(NO_TIME_LIMIT);
            assertThat(check.exitCode()).isOne();
        }
    }
}
