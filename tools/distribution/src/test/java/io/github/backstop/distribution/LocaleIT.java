// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere Java's file names do not depend on the locale")
class LocaleIT {
    private static Path home;

    @BeforeAll
    static void unpack(@TempDir Path directory) throws IOException {
        home = Unpacked.of("zip.no-client", directory).home();
        Files.writeString(home.resolve("rules.txt"), "mask field pin");
        // A script, because this JVM's own locale may not be able to pass such names.
        Files.writeString(home.resolve("try.sh"), """
                echo 'pin=12, name=Müller' > Aufträge订单.txt
                sh bin/backstop try-masks rules.txt Aufträge订单.txt
                status=$?
                rm Aufträge订单.txt
                exit $status
                """);
    }

    /** The last two name a locale that is not installed, as is common in containers. */
    @ParameterizedTest
    @ValueSource(strings = {"LANG=", "LC_ALL=C", "LANG=POSIX", "LANG=xx_XX.UTF-8", "LANG=C.UTF-8 LC_TIME=xx_XX"})
    void theScriptPassesArgumentsWhole(String locale) throws Exception {
        ProcessBuilder command = new ProcessBuilder("sh", "-c", "env " + locale + " sh try.sh")
                .directory(home.toFile()).redirectErrorStream(true);
        command.environment().keySet().removeIf(name -> name.startsWith("LC_") || name.equals("LANG"));
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = command.start();

        assertThat(process.getInputStream()).asString(StandardCharsets.UTF_8).contains("pin=**, name=Müller");
        assertThat(process.waitFor()).isZero();
    }
}
