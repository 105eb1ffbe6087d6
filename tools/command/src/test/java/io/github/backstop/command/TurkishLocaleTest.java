// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TurkishLocaleTest {

    @Test
    void theCommandConnects() throws Exception {
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q)").start()) {
            Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Duser.language=tr", "-Duser.country=TR", "-XX:TieredStopAtLevel=1", "-cp",
                    System.getProperty("java.class.path"), Backstop.class.getName(), "put", "Q", "hello",
                    "--address=127.0.0.1(" + mq.port() + ")").redirectErrorStream(true).start();
            List<String> output = process.inputReader().lines().toList();

            assertThat(process.waitFor()).as("%s", output).isZero();
            assertThat(mq.queue("Q").depth()).isEqualTo(1);
        }
    }
}
