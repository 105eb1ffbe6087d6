// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import org.junit.jupiter.api.Test;

class GroupDoctorTest {

    @Test
    void eachMemberIsChecked() {
        try (EmbeddedQueueManager first = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q)").start();
                EmbeddedQueueManager second = EmbeddedQueueManager.named("QM2").start()) {
            CommandRun run = CommandRun.of("doctor", "Q",
                    "--address=127.0.0.1(" + first.port() + "),127.0.0.1(" + second.port() + ")");

            assertThat(run.out()).containsSubsequence("member: QM2", "ERROR", "2085", "member: QM1");
            assertThat(run.exitCode()).isNotZero();
        }
    }
}
