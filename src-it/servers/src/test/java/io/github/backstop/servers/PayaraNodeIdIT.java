// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.servers.ProductionPayara.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;

/** Payara recovers only the branches that have its node id, which has the host's name and the port of a running ORB. */
class PayaraNodeIdIT extends PayaraRecoveryContract {

    /** Backstop does not see the scan of a driver's own data source, so the id must be right before the first scan. */
    @Test
    void theOrbRanOnlyBeforeTheCrash() throws Exception {
        shop.change("setup/production/postgresql.asadmin", "io.github.backstop.postgresql.BackstopXADataSource",
                "org.postgresql.xa.PGXADataSource");
        install(Kind.SERVER);
        server.startOrb();
        traffic.killAtCommit(server);

        server.start().awaitOutput("startup time");

        traffic.assertExactLedger();
        assertThat(server.process().output()).containsOnlyOnce("BSTP0452I");
    }

    @Test
    void theOrbStartsWhileRecoveryWaits() throws Exception {
        install(Kind.SERVER);
        traffic.killAtCommit(server);
        traffic.toAudit.refuse(true);

        server.start().awaitOutput(PaymentTraffic.DATABASE_AWAITED).awaitOutput("startup time");
        server.startOrb();
        traffic.toAudit.refuse(false);

        traffic.assertExactLedger();
    }

    @Test
    void aStartUnderAnotherHostNameLosesNothing() throws Exception {
        nameTheHost("old-host");
        install(Kind.MICRO_7);
        traffic.killAtCommit(server);

        nameTheHost("new-host");
        String log = server.start().awaitOutput("BSTP0451E").output();
        assertThat(log).contains("xa-servername=old-host");
        server.stop();
        nameTheHost("old-host");
        PayaraMicro.awaitStart(server.start());

        traffic.assertExactLedger();
    }

    private void install(Kind kind) throws Exception {
        server = new ProductionPayara(kind, shop);
        traffic.bookAtStart("first boot");
        server.install();
        traffic.awaitSingletonAndTimer();
    }

    private void nameTheHost(String name) throws IOException {
        Files.writeString(shop.file("setup/production/preboot.asadmin"),
                "set configs.config.server-config.transaction-service.property.xa-servername=" + name + "\n",
                StandardOpenOption.APPEND);
    }
}
