// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.testing.Waits;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A thread or an MBean that outlives the adapter would keep its class loader after each redeployment. */
@Tag("adapter")
class StoppedAdapterTest {
    /** The client starts these at its first connection, with or without the adapter. */
    private static final String IBM_THREADS = "JMSCCThreadPool.*|FileSystemWatchService";

    @Test
    void onlyTheThreadsOfIbmsClientRemain(@TempDir Path home) throws Exception {
        Path log = home.resolve("log");
        Process server = ChildJvm.of(Server.class, home, List.of()).redirectOutput(log.toFile()).start();
        try {
            int status = server.waitFor();
            String output = Files.readString(log);
            // A report shows only the start of a message, and the child's exception is at the end of its log.
            String failure = output.substring(Math.max(0, output.indexOf("Exception in thread")));
            assertThat(status).as("%s%nThe whole log:%n%s", failure, output).isZero();
        } finally {
            server.destroyForcibly().onExit().join();
        }
    }

    /** Has a JVM of its own, in which no other test has left anything. */
    static final class Server {
        public static void main(String[] arguments) throws Exception {
            Waits.setDefaults();
            Set<Thread> before = Thread.getAllStackTraces().keySet();
            deployAndUndeploy("1");
            deployAndUndeploy("4");

            for (Class<?> type : List.of(BackstopResourceAdapter.class, ListenerPort.class, DeliveryLoop.class)) {
                await().untilAsserted(() -> assertThat(LiveObjects.of(type)).as(type.getName()).isZero());
            }
            await().pollInSameThread().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> !before.contains(thread)).map(Thread::getName)
                    .allMatch(name -> name.matches(IBM_THREADS)));
            // What the archives share outlives each of them, and so consists of the JDK's classes.
            assertThat(ManagementFactory.getPlatformMBeanServer().queryMBeans(new ObjectName("*backstop*:*"), null))
                    .allMatch(bean -> bean.getClassName().startsWith("java"));
        }

        private static void deployAndUndeploy(String sessions) throws Exception {
            try (Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ)")) {
                TestBean bean = TestBean.transacted("bean", (message, transaction) ->
                        Integer.parseInt(message.getBody(String.class)));
                ListenerPortMXBean port = site.start("port", bean, spec -> {
                    spec.setProfile("production");
                    spec.setMaximumSessions(sessions);
                    spec.setPoisonExceptions(NumberFormatException.class.getName());
                });
                site.send("poison", "1");
                await().until(() -> port.getCommitted() == 1 && site.queue("BOQ").isSettledAt(1));
                // A bean that the stopping thread has deactivated would wait for the next adapter.
                CompletableFuture.runAsync(site::deactivateAll, task -> new Thread(task).start()).join();
            }
        }
    }
}
