// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.ChaosNetwork.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

class WildFlyRecoveryGuardIT extends RecoveryGuardContract {
    private static final String ADAPTER = """
            /subsystem=resource-adapters/resource-adapter=backstop:add(archive=backstop.rar, \
            transaction-support=XATransaction)
            cd /subsystem=resource-adapters/resource-adapter=backstop
            ./config-properties=hostName:add(value=127.0.0.1)
            ./config-properties=port:add(value=%1$d)
            ./config-properties=queueManager:add(value=QM1)
            ./connection-definitions=replies:add(jndi-name=java:/jms/replies, class-name=%3$s, \
            recovery-username=orders, recovery-password=orders)
            ./connection-definitions=shipping:add(jndi-name=java:/jms/shipping, class-name=%3$s)
            ./connection-definitions=shipping/config-properties=port:add(value=%2$d)
            ./connection-definitions=shipping/config-properties=queueManager:add(value=QM2)
            cd /
            deploy backstop.rar
            deploy ledger.jar
            """;

    private final WildFly wildFly = new WildFly();
    private final List<String> options = new ArrayList<>(List.of(WildFlyCrashIT.PROMPT_RECOVERY));

    @Override
    void install() throws IOException {
        String dataSource = shipped("production/postgresql.cli").replace("module add", WildFly.ownModules(site));
        options.add("-Dejb.resource-adapter-name=backstop.rar");
        restart();
        wildFly.configure(site, site.write(dataSource + ADAPTER.formatted(site.mqPort(), shipping.port(),
                "io.github.backstop.ra.outbound.BackstopManagedConnectionFactory"), "install.cli"));
    }

    @Override
    List<String> gaps() {
        return List.of("DEFAULT_NODE_ID", "NO_RECOVERY_LOGIN, connection factory java:/jms/shipping");
    }

    @Override
    void onePhaseWorks() {
        send(ORDERS, "jms/replies in one phase");
        await().until(() -> queues.texts("SENT").size() == 1);
    }

    /** The login's command restarts the server, which still lacks the node id while it boots with waiting messages. */
    @Override
    void apply(List<String> fixes) throws IOException {
        String login = fixes.get(1);
        wildFly.runInShell(site, login.substring(login.indexOf("jboss-cli.sh")));
        await().atMost(ServerProcess.LONGEST_START).until(() -> server.output().split("WFLYSRV0025").length > 2);
        await().untilAsserted(() -> assertThat(queues.backoutCounts(ORDERS)).containsExactly(2));
        assertThat(queues.backoutCounts("FRAGILE")).containsExactly(0);

        options.add(fixes.get(0).substring(fixes.get(0).indexOf("-D")));
        server.close();
        startAgain();
    }

    @Override
    void restart() {
        server = wildFly.launchAsItComes(site, options.toArray(String[]::new));
    }

    /** Replies in the delivery's branch. */
    @Override
    void furtherSteps() throws IOException {
        killAt(Step.COMMIT, false, "jdbc/shop jms/replies prepared");
        killInACommit("jms/replies committed in one phase");
        assertThat(server.output()).doesNotContain("BSTP0454W", "BSTP0455E", "BSTP2100W");
        assertThat(server.output()).as("a read of the management model during the boot").doesNotContain("WFLYCTL0013");
    }
}
