// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;

@Tag("applications")
class WildFlyAdapterEarIT extends AdapterEarContract {
    private final int offset = WildFly.freeOffset();

    @Override
    void install(Installation shop, AdapterEar ear, int mqPort) throws IOException {
        shop.installWildFly(9990 + offset);
        ear.writeForWildFly();
        shop.site().write("""
                embed-server -c=standalone-full.xml
                %s
                /subsystem=resource-adapters/resource-adapter=backstop:add(archive="billing.ear#backstop.rar", \
                transaction-support=XATransaction)
                cd /subsystem=resource-adapters/resource-adapter=backstop
                ./config-properties=hostName:add(value=127.0.0.1)
                ./config-properties=port:add(value=%d)
                ./config-properties=queueManager:add(value=QM1)
                ./connection-definitions=out:add(jndi-name=java:/jms/out, \
                class-name=io.github.backstop.ra.outbound.BackstopManagedConnectionFactory, \
                recovery-username=orders, recovery-password=orders)
                cd /
                deploy billing.ear
                """.formatted(Files.readString(shop.file("setup/production/postgresql.cli")), mqPort), "install.cli");
        shop.run("jboss-cli.sh --file=install.cli");
    }

    /** By default, recovery scans every two minutes. */
    @Override
    String startCommand() {
        return "standalone.sh -c standalone-full.xml -Djboss.tx.node.id=shop -Djboss.socket.binding.port-offset="
                + offset + " -DRecoveryEnvironmentBean.periodicRecoveryPeriod=3"
                + " -DRecoveryEnvironmentBean.recoveryBackoffPeriod=1";
    }

    @Override
    String startedWithErrors() {
        return "WFLYSRV0026";
    }

    @Override
    void redeploy(Installation shop, AdapterEar ear, ServerProcess server) {
        server.awaitOutput("WFLYSRV0025");
        shop.run("jboss-cli.sh --connect 'deploy --force billing.ear'");
    }
}
