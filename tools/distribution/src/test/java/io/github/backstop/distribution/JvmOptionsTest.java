// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs bin/backstop with a java that prints its arguments. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it runs a shell script")
class JvmOptionsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ports | BACKSTOP_OPTS     | ''                      | -XX:TieredStopAtLevel=1 -XX:+UseSerialGC
            qmgr  | BACKSTOP_OPTS     | ''                      | -XX:+UseSerialGC
            ports | BACKSTOP_OPTS     | -Dmail=a@b              | -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dmail=a@b
            ports | BACKSTOP_OPTS     | -Xmx1g -XX:+UseG1GC     | -XX:TieredStopAtLevel=1 -Xmx1g -XX:+UseG1GC
            ports | BACKSTOP_OPTS     | @options                | -XX:TieredStopAtLevel=1 @options
            ports | JAVA_TOOL_OPTIONS | -XX:+UseZGC             | -XX:TieredStopAtLevel=1
            ports | JDK_JAVA_OPTIONS  | -XX:+UseParallelGC      | -XX:TieredStopAtLevel=1
            ports | _JAVA_OPTIONS     | -XX:+UseG1GC            | -XX:TieredStopAtLevel=1
            ports | JAVA_TOOL_OPTIONS | -XX:TieredStopAtLevel=4 | -XX:+UseSerialGC
            """)
    void theOptionsForAQuickStartGiveWayToTheUsers(String command, String variable, String value, String expected,
            @TempDir Path javaHome) throws Exception {
        Path java = Files.writeString(Files.createDirectory(javaHome.resolve("bin")).resolve("java"),
                "#!/bin/sh\necho \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder script = new ProcessBuilder("sh", "src/dist/bin/backstop", command).redirectErrorStream(true);
        script.environment().keySet().retainAll(Set.of("PATH"));
        script.environment().put("JAVA_HOME", javaHome.toString());
        script.environment().put(variable, value);

        assertThat(script.start().getInputStream()).asString(StandardCharsets.UTF_8).startsWith(expected + " -cp ")
                .endsWith(" " + command + "\n");
    }
}
