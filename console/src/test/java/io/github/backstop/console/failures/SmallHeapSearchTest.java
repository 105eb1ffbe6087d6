// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestServer;
import io.github.backstop.testing.JvmOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The port and the console have a JVM with 256 MB, which ends at its first OutOfMemoryError. */
@Tag("console")
class SmallHeapSearchTest {
    @TempDir
    Path home;

    /** The middle message is just within the limit that the manual states. */
    @ParameterizedTest
    @CsvSource({"'', 30", "mask card-numbers, 7"})
    void aMessageThatIsTooLargeIsNamedAndTheSearchGoesOn(String privacy, int searchedMegabytes) throws Exception {
        try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").mqsc("""
                ALTER QMGR MAXMSGL(104857600)
                ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) MAXMSGL(104857600)
                DEFINE QLOCAL(ORDERS) BOTHRESH(1) BOQNAME(BOQ)
                DEFINE QLOCAL(BOQ) MAXMSGL(104857600)
                DEFINE QLOCAL(ORDERS.TRASH) MAXMSGL(104857600)
                """).start(); Sender sender = new Sender(queueManager.port())) {
            for (int megabytes : List.of(99, searchedMegabytes, 0)) {
                sender.put("BOQ", Sender.text("\u20ac" + "x".repeat(megabytes << 20) + "Adams"));
            }
            byte[] largest = queueManager.queue("BOQ").browse().get(0).descriptor().messageId();

            String output = searchAndDelete(queueManager.port(), privacy);

            String leftOut = "The search left out 1 message that it cannot read whole: ID:"
                    + HexFormat.of().formatHex(largest);
            assertThat(output).contains("search: DONE 2 " + leftOut, "export: " + leftOut,
                    "job: DONE 2 " + leftOut);
            assertThat(queueManager.queue("BOQ").depth()).isOne();
        }
    }

    private String searchAndDelete(int port, String privacy) throws Exception {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        List<String> command = new ArrayList<>(List.of(java.toString(), "-Xmx256m", "-XX:+ExitOnOutOfMemoryError",
                "-Duser.language=en", "-Duser.home=" + home));
        if (!privacy.isEmpty()) {
            command.add("-Dbackstop.privacy.file=" + Files.writeString(home.resolve("privacy"),
                    privacy + "\nallow originals"));
        }
        command.addAll(List.of(JvmOptions.QUICK_START.split(" ")));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), Child.class.getName(),
                String.valueOf(port)));
        Process child = new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true).start();
        try {
            return new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            child.destroyForcibly().waitFor();
        }
    }

    static final class Child {
        public static void main(String[] arguments) {
            try {
                startPort(arguments[0]);
                Path directory = Path.of(System.getProperty("user.home"));
                searchAndDelete(new FailureServices(Incident.MBEANS, Journal.inDirectory(directory, Incident.MBEANS),
                        directory, InstantSource.system()));
            } catch (Exception e) {
                e.printStackTrace();
            } finally {
                Runtime.getRuntime().halt(0);
            }
        }

        private static void startPort(String listener) throws Exception {
            BackstopResourceAdapter adapter = new BackstopResourceAdapter();
            adapter.setHostName("127.0.0.1");
            adapter.setPort(listener);
            adapter.start(new TestServer());
            BackstopActivationSpec spec = new BackstopActivationSpec();
            spec.setResourceAdapter(adapter);
            spec.setQueueName("ORDERS");
            spec.setInitialState("STOPPED");
            adapter.endpointActivation(TestBean.forgetful("bean", (message, transaction) -> { }), spec);
        }

        private static void searchAndDelete(FailureServices services) throws IOException {
            MessageQuery query = MessageQuery.ALL.withContent("", "Adams", "");
            MessagePage page = await().atMost(Duration.ofMinutes(2)).until(
                    () -> services.messages().page(query, "", 10, Incident.OPERATOR),
                    answer -> answer.search().orElseThrow().state() != JobState.RUNNING);
            SearchProgress search = page.search().orElseThrow();
            System.out.println("search: " + search.state() + " " + page.total() + " " + search.problem());
            Selection found = new Selection.Matching(query, Optional.empty());
            try {
                services.contents().export(found, "backstop", OutputStream.nullOutputStream(), Incident.OPERATOR);
            } catch (PortRefusedException incomplete) {
                System.out.println("export: " + incomplete.getMessage());
            }
            String id = services.jobs().start(Incident.request(Action.DELETE, found, ""), Incident.OPERATOR).id();
            JobStatus job = await().atMost(Duration.ofMinutes(2))
                    .until(() -> services.jobs().status(id), status -> status.state() != JobState.RUNNING);
            System.out.println("job: " + job.state() + " " + job.done() + " " + job.note());
        }
    }
}
