// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.servers.ProductionPayara.Kind;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("servers")
class ChangedPayaraCheckIT {

    @Test
    void theCheckWarnsOfWhatTheAdapterAndTheConsoleMiss() throws Exception {
        try (Installation shop = new Installation(getClass().getSimpleName(), Distribution.ZIP);
                ProductionPayara server = new ProductionPayara(Kind.MICRO_6, shop)) {
            ChangedAdapter.misspell(shop.file("deploy/backstop.rar"), "ConnectorsRecoveryResourceHandler");
            ChangedAdapter.misspell(shop.file("deploy/backstop.rar"), "getExistingResourceList");
            ChangedAdapter.misspell(shop.file("deploy/backstop.rar"), "getRemainingTimeout");
            ChangedAdapter.misspell(shop.file("deploy/backstop-console.war"), "getGroupNames");
            // By Micro's default, the console would use the adapter's classes.
            Files.writeString(shop.file("setup/production/preboot.asadmin"),
                    "set configs.config.server-config.connector-service.class-loading-policy=derived\n",
                    StandardOpenOption.APPEND);
            server.install();
            ConsoleAccess console = server.console();

            ConsoleAccess.Result check = console.attempt("check");

            assertThat(check.out()).contains("WARNING PRIVATE_NAME_MISSING", "RecoveryResourceHandler",
                    "a committed transaction can be rolled back", "ExistingResourceList",
                    "may not end a password login", "0 errors and 3 warnings");
            assertThat(check.exitCode()).isOne();
            assertThat(server.process().output()).as("a loss without a risk").contains("RemainingTimeout");
            assertThat(console.run("check --accept PRIVATE_NAME_MISSING")).contains("Passed:");
        }
    }
}
