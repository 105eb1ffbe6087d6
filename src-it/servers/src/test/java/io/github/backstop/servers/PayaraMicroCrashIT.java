// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Kills a Payara Micro that has the distribution's set-up between prepare and commit, and starts it the same way. */
class PayaraMicroCrashIT {
    private static final Path SETUP = Path.of("../../tools/distribution/src/dist/setup/payara.asadmin");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final ClientQueues in = new ClientQueues("QM1", ServerContract.DEFINITIONS);
    private final ClientQueues out = new ClientQueues("QM2", "DEFINE QLOCAL(SHIPPED)");
    private final FlowTrap toIn = new FlowTrap(in.port());
    private ServerProcess server;

    @AfterEach
    void end() throws Exception {
        if (server != null) {
            server.close();
        }
        toIn.close();
        in.close();
        out.close();
    }

    @Test
    void commitsBothBranchesAfterItsRestart() throws IOException {
        Site site = Site.prepare("PayaraMicroCrashIT", "", toIn.port(), List.of());
        Path commands = site.write(withSecondQueueManager(Files.readString(SETUP)), "setup.asadmin");
        server = PayaraMicro.launch(site, commands);
        PayaraMicro.awaitStart(server);
        assertThat(server.output()).as("recovery is on").doesNotContain("BSTP0443W");

        toIn.beforeNextCommit(server::kill);
        in.send("SHIPMENTS", List.of("decided"));
        await().atMost(TIMEOUT).until(() -> server.hasEnded());
        assertThat(in.texts("SHIPMENTS")).as("in doubt").isEmpty();
        assertThat(in.depth("SHIPMENTS")).as("in doubt").isEqualTo(1);

        server = PayaraMicro.launch(site, commands);
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(in.depth("SHIPMENTS")).isZero();
            assertThat(out.texts("SHIPPED")).containsExactly("decided");
            assertThat(out.depth("SHIPPED")).isEqualTo(1);
        });
    }

    /** The sample bean has one resource and never prepares, so a bean that sends to QM2 takes its place. */
    private String withSecondQueueManager(String setup) {
        return setup.replace("1414", String.valueOf(toIn.port())).replace("jms/backstop", "jms/recovery")
                .replace("deploy/backstop.rar", "backstop.rar").replaceAll("deploy .*deploy/.*\n", "") + """
                create-connector-connection-pool --raname backstop --transactionsupport XATransaction \
                --connectiondefinition jakarta.jms.ConnectionFactory --property port=%d:queueManager=QM2 out
                create-connector-resource --poolname out jms/backstop
                deploy orders.jar
                """.formatted(out.port());
    }
}
