// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Java 25 warns of libraries that use sun.misc.Unsafe or native code, as Netty and Artemis's journal can. */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it runs a shell script")
class JvmWarningsIT {
    private static final String WARNING = "WARNING: A (terminally deprecated|restricted|Java agent)|VM warning";

    @Test
    void theMainZipStoresAMessageWithoutAWarningOfTheJvm(@TempDir Path directory) throws Exception {
        Path home = Unpacked.of("zip", directory).home();
        Path log = directory.resolve("qmgr.log");
        int port = FreePorts.one();
        Process queueManager = shell(home, port, "exec sh bin/backstop qmgr --name QM1 --mqsc setup/queues.mqsc "
                + "--store store --port " + port).redirectOutput(log.toFile()).start();
        try {
            await().untilAsserted(() -> assertThat(log).content().contains("listening on"));
            Path output = directory.resolve("commands.log");
            Process commands = shell(home, port, """
                    sh bin/backstop put ORDERS hello
                    sh bin/backstop doctor ORDERS""").redirectOutput(output.toFile()).start();

            int exitCode = commands.waitFor();

            assertThat(output).content().contains("ID:", "Errors: 0").doesNotContainPattern(WARNING);
            assertThat(exitCode).isZero();
        } finally {
            queueManager.destroy();
            queueManager.waitFor();
        }
        assertThat(log).content().contains("QM1 stopped").doesNotContainPattern(WARNING);
    }

    private static ProcessBuilder shell(Path home, int port, String script) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(home.toFile());
        shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
        shell.environment().put("MQSERVER", "SYSTEM.DEF.SVRCONN/TCP/127.0.0.1(" + port + ")");
        return shell.redirectErrorStream(true);
    }
}
