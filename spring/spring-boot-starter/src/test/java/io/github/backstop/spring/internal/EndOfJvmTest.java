// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.util.backoff.FixedBackOff;

/** A program without a web server, which never closes its context, ends with the starter as it does without. */
@Tag("spring")
class EndOfJvmTest {

    /** Nothing listens at its queue manager's address. */
    static class Job extends Simple {
        public static void main(String[] arguments) {
            AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();
            application.registerBean("connections", ConnectionFactory.class,
                    () -> Site.factory(Integer.parseInt(arguments[0])));
            application.register(Site.Listening.class, Job.class, Site.AutoConfigurations.class);
            application.refresh();
        }

        @Override
        void configure(DefaultJmsListenerContainerFactory factory) {
            if (Boolean.getBoolean("givesUp")) {
                factory.setBackOff(new FixedBackOff(100, 2));
            } else {
                factory.setAutoStartup(false);
            }
        }
    }

    @ParameterizedTest(name = "givesUp={0}, {1}")
    @CsvSource({"false, backstop.enabled=false", "false, backstop.enabled=true", "true, backstop.enabled=false",
        "true, backstop.conservative=true"})
    void itEndsIfItsListenerNeverStartsOrGivesUp(boolean givesUp, String property, @TempDir Path home)
            throws IOException {
        Path log = home.resolve("log");
        Process job = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-Duser.home=" + home, "-DgivesUp=" + givesUp, "-D" + property,
                "-cp", System.getProperty("java.class.path"), Job.class.getName(), String.valueOf(FreePorts.one()))
                .directory(home.toFile()).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            await().until(() -> !job.isAlive());
            assertThat(job.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            job.destroyForcibly();
        }
    }
}
