// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A message that ends the JVM while its neighbours are in the bean, with a real JVM for each life of the server. */
@Tag("adapter")
class KillerMessageTest {

    private static final int KILLED = 77;

    @ParameterizedTest
    @CsvSource({"0, halt", "3, halt", "0, exit"})
    void itIsMovedAfterAFewCrashesAndItsNeighboursAreProcessed(int threshold, String how, @TempDir Path home)
            throws Exception {
        Path processed = Files.createFile(home.resolve("processed"));
        try (Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ) BOTHRESH(" + threshold + ")")) {
            site.send("one", "killer", "two", "three");
            int crashes = 0;
            while (crashes < 10 && crashes(site, home, crashes == 0, how)) {
                crashes++;
            }

            assertThat(crashes).isEqualTo(4);
            assertThat(site.bodies("BOQ")).containsExactly("killer");
            // The file is no part of the transaction.
            assertThat(Files.readAllLines(processed)).containsOnly("one", "two", "three");
        }
    }

    /** Runs a server until it dies, or the killer has been moved and the queue is empty. */
    private static boolean crashes(Site site, Path home, boolean together, String how) throws IOException {
        Process server = ChildJvm.of(Server.class, home, List.of(), String.valueOf(site.queueManager().port()),
                String.valueOf(together), how).redirectOutput(home.resolve("log").toFile()).start();
        try {
            await().until(() -> !server.isAlive() || (site.queue("BOQ").isSettledAt(1) && site.depth("Q1") == 0
                    && Set.copyOf(Files.readAllLines(home.resolve("processed"))).size() == 3));
            boolean died = !server.isAlive();
            if (died) {
                assertThat(server.exitValue()).as(Files.readString(home.resolve("log"))).isEqualTo(KILLED);
            }
            return died;
        } finally {
            server.destroyForcibly().onExit().join();
        }
    }

    static final class Server {

        private static final CountDownLatch ALL_IN_THE_BEAN = new CountDownLatch(4);

        private Server() { }

        public static void main(String[] arguments) throws Exception {
            BackstopResourceAdapter adapter = new BackstopResourceAdapter();
            adapter.setHostName("127.0.0.1");
            adapter.setPort(arguments[0]);
            adapter.start(new TestServer());
            BackstopActivationSpec spec = new BackstopActivationSpec();
            spec.setResourceAdapter(adapter);
            spec.setQueueName("Q1");
            spec.setListenerPort("port");
            spec.setMaximumSessions("4");
            spec.setRetryFor("900");
            spec.setRedeliveryDelay("50");
            spec.setMaximumRedeliveryDelay("50");
            spec.setDrainTimeout("0");
            Runtime.getRuntime().addShutdownHook(new Thread(adapter::stop));
            IntConsumer end = arguments[2].equals("exit") ? System::exit : Runtime.getRuntime()::halt;
            adapter.endpointActivation(TestBean.forgetful("bean", (message, transaction) ->
                    handle(message.getBody(String.class), Boolean.parseBoolean(arguments[1]), end)), spec);
            System.in.readAllBytes(); // ends with the test's JVM
            Runtime.getRuntime().halt(0);
        }

        /**
         * A crash catches all four messages unless they run alone.
         *
         * @param together whether none is a redelivery, so that the others are sure to come
         */
        private static void handle(String body, boolean together, IntConsumer end) {
            try {
                ALL_IN_THE_BEAN.countDown();
                if (ALL_IN_THE_BEAN.await(together ? Long.MAX_VALUE : 300, MILLISECONDS) || body.equals("killer")) {
                    end.accept(KILLED);
                }
                Files.write(Path.of("processed"), List.of(body), StandardOpenOption.APPEND);
            } catch (IOException | InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
