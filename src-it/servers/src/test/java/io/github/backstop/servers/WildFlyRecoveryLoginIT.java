// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.Ledger;
import io.github.backstop.servers.booking.LedgerBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Both passwords change. One factory is recovered as the user who has the passwordFile, and one as another user. */
@Timeout(value = 10, unit = TimeUnit.MINUTES) // each step has a limit of its own
@Tag("recovery")
class WildFlyRecoveryLoginIT {
    private static final String ADAPTER = """
            /subsystem=resource-adapters/resource-adapter=backstop:add(archive=backstop.rar, \
            transaction-support=XATransaction)
            cd /subsystem=resource-adapters/resource-adapter=backstop
            ./config-properties=connectionNameList:add(value="127.0.0.1(%1$d)")
            ./config-properties=userName:add(value=orders)
            ./config-properties=passwordFile:add(value="%2$s")
            ./connection-definitions=orders:add(jndi-name=java:/jms/orders, class-name=%3$s, \
            recovery-username=orders, recovery-password=sesame)
            ./connection-definitions=clerk:add(jndi-name=java:/jms/clerk, class-name=%3$s, \
            recovery-username=clerk, recovery-password=sesame)
            cd /
            deploy backstop.rar
            deploy ledger.jar
            """;
    private static final String SCAN_FAILS = "RECOVERY_SCAN_FAILS";

    @Test
    void recoveryFollowsTheFileAndTheCheckFailsWhileAScanFails(@TempDir Path temporary) throws Exception {
        WildFly wildFly = new WildFly();
        try (PasswordQueues manager = new PasswordQueues(temporary)) {
            Site site = Site.prepare(getClass().getSimpleName(), "", manager.queues().port(), List.of());
            Path password = site.write("sesame", "mq.password");
            new Archive().classes("", Ledger.class, LedgerBean.class).write(site.directory().resolve("ledger.jar"));
            String[] options = Stream.concat(Stream.of(WildFlyCrashIT.PROMPT_RECOVERY),
                    Stream.of("-Dejb.resource-adapter-name=backstop.rar")).toArray(String[]::new);
            try (ServerProcess server = wildFly.launch(site, options)) {
                wildFly.configure(site, site.write(ADAPTER.formatted(site.mqPort(), password,
                        "io.github.backstop.ra.outbound.BackstopManagedConnectionFactory"), "install.cli"));
                try (ServerPorts ports = ServerPorts.of(server.java())) {
                    await().until(() -> ports.port("ORDERS").state().equals("STARTED"));
                    assertThat(ports.findings("ORDERS", SCAN_FAILS)).isEmpty();

                    Files.writeString(password, "changed");
                    manager.setPasswords("changed", "changed");
                    awaitFurtherScans(server);
                    long duringTheChange = failedScans(server, "orders");
                    awaitFurtherScans(server);

                    assertThat(failedScans(server, "orders")).isEqualTo(duringTheChange);
                    assertThat(ports.findings("ORDERS", SCAN_FAILS)).singleElement().asString()
                            .contains("ERROR", "as user clerk", "recovery-password", "2035");

                    manager.setPasswords("changed", "sesame");
                    await().until(() -> ports.findings("ORDERS", SCAN_FAILS).isEmpty());
                }
            }
        }
    }

    private static void awaitFurtherScans(ServerProcess server) {
        long before = failedScans(server, "clerk");
        await().until(() -> failedScans(server, "clerk") >= before + 2);
    }

    private static long failedScans(ServerProcess server, String factory) {
        return server.output().lines().filter(line -> line.contains("IJ000906") && line.contains("jms/" + factory))
                .count();
    }
}
