// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /proc")
@Timeout(60)
class WildFlyProcessTest {
    private Process process;

    @AfterEach
    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** During each exec, the process has no command line for a moment. */
    @Test
    void aScriptRunsWhileItReplacesItself() throws IOException {
        String script = "[ $1 -gt 0 ] && exec sh -c \"$0\" \"$0\" $(($1 - 1)); echo; read line";
        process = new ProcessBuilder("sh", "-c", script, script, "300").start();

        do {
            assertThat(WildFlyProcess.runs(process.toHandle())).isTrue();
        } while (process.getInputStream().available() == 0);
    }

    @Test
    void aProcessThatNobodyHasReapedHasEnded() throws Exception {
        process = new ProcessBuilder("sh", "-c", "sleep 60 & echo $!; exec cat").start();
        ProcessHandle child = ProcessHandle.of(Long.parseLong(process.inputReader().readLine())).orElseThrow();
        WildFlyHome.await(() -> WildFlyProcess.words(process.toHandle()).contains("cat"), "the shell still reaps");

        child.destroyForcibly();

        WildFlyHome.await(() -> !WildFlyProcess.runs(child), "it still counts as running");
        assertThat(child.isAlive()).as("for Java").isTrue();
    }
}
