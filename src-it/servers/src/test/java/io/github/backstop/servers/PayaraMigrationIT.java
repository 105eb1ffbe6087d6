// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.jdbc.CompletingXADataSource;
import io.github.backstop.testing.database.DatabaseServer;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class PayaraMigrationIT extends MigrationContract {

    private final Payara payara = new Payara();

    @Override
    void install(Site site) throws Exception {
        // migrate copies it only from a distribution
        Files.copy(DatabaseServer.jarOf(CompletingXADataSource.class.getName()),
                site.directory().resolve("drivers/backstop-jdbc.jar"));
        server = payara.launch(site);
        payara.configure(site, site.write("""
                set configs.config.server-config.transaction-service.automatic-recovery=true
                deploy backstop.rar
                """, "before.asadmin"));
        // the unpacked asadmin is not executable, so a function stands for it
        new Command(site.directory(), "migration", "bash", "-c", "asadmin() { bash \"$0\" --host 127.0.0.1 --port "
                + payara.adminPort() + " \"$@\"; }; . " + OUTPUT + "payara.sh; asadmin deploy " + OUTPUT
                + "apps/shop.ear", Site.server("payara").resolve("bin/asadmin")).run();
    }

    @Test
    void crashRecoveryIsOn() {
        assertThat(payara.multimode(backend.site(), backend.site()
                .write("get server.transaction-service.automatic-recovery\n", "recovery.asadmin")))
                .contains("automatic-recovery=true");
        assertThat(server.output()).doesNotContain("BSTP0443W");
    }
}
