// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.servers.booking.OwnLedger;
import java.io.IOException;
import java.util.List;

class PayaraRecoveryGuardIT extends RecoveryGuardContract {
    private final Payara payara = new Payara();

    @Override
    void install() throws IOException {
        server = payara.launchAsItComes(site);
        site.write(shipped("production/payara-node-id.sh"), "node-id.sh");
        apply(List.of(". ./node-id.sh"));
        payara.configure(site, site.write("""
                set configs.config.server-config.jms-service.type=DISABLED
                add-library postgresql.jar backstop-postgresql.jar
                """ + payaraCommands() + "deploy ledger.jar\n", "install.asadmin"));
    }

    @Override
    List<String> gaps() {
        return List.of("CRASH_RECOVERY_OFF", "NO_RECOVERY_POOL");
    }

    /** Only the JVM option needs the restart, and it matters only at the start after the kill. */
    @Override
    void apply(List<String> fixes) {
        new Command(site.directory(), "fixes", "bash", "-ec", "asadmin() { bash \"$0\" --host 127.0.0.1 --port "
                + payara.adminPort() + " \"$@\"; }\n" + String.join("\n", fixes)
                        .replace("; asadmin restart-domain", ""),
                Site.server("payara").resolve("bin/asadmin")).run();
    }

    @Override
    void restart() {
        server = new Command(site.directory(), "server", "bash", Site.server("payara").resolve("bin/asadmin"),
                "start-domain", "--verbose", "--domaindir", site.directory().resolve("domains"), "domain1").start()
                .awaitOutput("startup time");
    }

    /** A data source that an application defines. */
    @Override
    void furtherSteps() throws Exception {
        assertThat(site.directory().resolve("domains/domain1/backstop/server.node-id")).as("of the shipped script")
                .content().containsPattern("(?m)^id=[0-9a-f]{16},server,P\\d+$");
        database.execute("create user clerk superuser password 'clerk'");
        new Archive().classes("", OwnLedger.class).write(site.directory().resolve("own.jar"));
        payara.configure(site, site.write("deploy own.jar\n", "own.asadmin"));
        String fix;
        try (ServerPorts ports = ServerPorts.of(server.java())) {
            send(ORDERS, "jdbc/shop beside it");
            awaitEachOnce();
            fix = refuse(ports.port(ORDERS), ORDERS, "java:global/jdbc/own defined").get(0);
            assertThat(ports.port(ORDERS).text("Reason")).contains("NEVER_RECOVERED, data source java:global/jdbc/own");
        }
        apply(List.of(fix.substring(fix.indexOf("asadmin"))
                .replace("NAME=VALUE:NAME=VALUE", "'url=${ENV\\=DB_URL}:user=clerk:password=clerk'")));
        startThePorts();
        awaitEachOnce();
    }
}
