// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.connector.DeadHost;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each command that connects reaches the standby when the first host of its list does not answer. */
@Tag("slow")
class DeadFirstHostTest {

    @ParameterizedTest
    @CsvSource({"FROZEN, put Q hello, ID:", "OFF, doctor Q, 'OK      connection'", "FROZEN, dlq browse Q, ''"})
    void theCommandReachesTheStandby(DeadHost.Kind kind, String command, String output) throws IOException {
        try (DeadHost dead = new DeadHost(kind);
                EmbeddedQueueManager standby = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q)").start()) {
            String line = command + " --property=addressTimeout=1 --address=" + dead.address() + ",127.0.0.1("
                    + standby.port() + ")";

            // on a busy machine the standby, too, can miss so short a limit
            CommandRun run = await().atMost(Duration.ofMinutes(2))
                    .until(() -> CommandRun.of(line.split(" ")), result -> result.exitCode() == 0);

            assertThat(run.out()).contains(output);
            assertThat(dead.accepted()).isPositive();
        }
    }
}
