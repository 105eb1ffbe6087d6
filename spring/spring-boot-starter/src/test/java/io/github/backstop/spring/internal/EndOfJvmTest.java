// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.Waits;
import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.util.backoff.FixedBackOff;

/** A program without a web server, which never closes its context, ends with the starter as it does without. */
@Tag("spring")
class EndOfJvmTest {
    @TempDir
    Path home;

    /** Nothing listens at its queue manager's address. */
    static class Job extends Simple {
        public static void main(String[] arguments) {
            run(Job.class, arguments[0]);
        }

        static AnnotationConfigApplicationContext run(Class<?> beans, String port) {
            AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();
            application.registerBean("connections", ConnectionFactory.class,
                    () -> Site.factory(Integer.parseInt(port)));
            application.register(Site.Listening.class, beans, Site.AutoConfigurations.class);
            application.refresh();
            return application;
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

    /** Takes one message, and ends its container. */
    static class Batch extends Job {
        public static void main(String[] arguments) {
            AnnotationConfigApplicationContext application = run(Batch.class, arguments[0]);
            CompletableFuture<String> delivered = new CompletableFuture<>();
            application.getBean(Simple.class).work = delivered::complete;
            DefaultMessageListenerContainer container = (DefaultMessageListenerContainer) application
                    .getBean(JmsListenerEndpointRegistry.class).getListenerContainer("orders");
            container.start();
            Waits.join(delivered);
            container.stop();
            container.shutdown();
            System.out.println("main has returned");
        }
    }

    @ParameterizedTest(name = "givesUp={0}, {1}")
    @CsvSource({"false, backstop.enabled=false", "false, backstop.enabled=true", "true, backstop.enabled=false",
        "true, backstop.enabled=true"})
    void itEndsIfItsListenerNeverStartsOrGivesUp(boolean givesUp, String property) throws IOException {
        Process job = start(Job.class, FreePorts.one(), givesUp, property);
        try {
            await().until(() -> !job.isAlive());
            assertThat(job.exitValue()).as(log()).isZero();
        } finally {
            job.destroyForcibly();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"backstop.profile=none", "backstop.profile=production"})
    void itEndsWhenItHasShutItsContainerDown(String property) throws IOException {
        try (Site site = Site.with("ORDERS")) {
            site.send("ORDERS", "1");
            Process job = start(Batch.class, site.queueManager.port(), false, property);
            try {
                await().until(() -> log().contains("main has returned") || !job.isAlive());
                // After a minute, idle threads would end by themselves.
                await().atMost(Duration.ofSeconds(45)).until(() -> !job.isAlive());
                assertThat(job.exitValue()).as(log()).isZero();
                assertThat(site.queue("ORDERS.OUT").isSettledAt(1)).isTrue();
            } finally {
                job.destroyForcibly();
            }
        }
    }

    private Process start(Class<?> program, int port, boolean givesUp, String property) throws IOException {
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-Duser.home=" + home, "-DgivesUp=" + givesUp, "-D" + property,
                "-cp", System.getProperty("java.class.path"), program.getName(), String.valueOf(port))
                .directory(home.toFile()).redirectErrorStream(true).redirectOutput(home.resolve("log").toFile())
                .start();
    }

    private String log() throws IOException {
        return Files.readString(home.resolve("log"));
    }
}
