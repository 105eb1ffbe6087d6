// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.status.RefusedPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Needs PostgreSQL's programs. */
@Tag("external")
class KnownPortsTest {
    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();

    @Test
    void aServerThatCannotReadAPortsQueuesKeepsWhatAnEarlierOneFound(@TempDir Path directory) throws Exception {
        try (TestServer old = TestServer.start("old", POSTGRES, directory)) {
            old.deploy("orders", 0);
            refresh(old);
        }
        POSTGRES.sql("update backstop_known_port set queue_manager_id = 'QM1_1', input_queue = 'Q.orders'");

        try (TestServer later = TestServer.start("later", POSTGRES, directory)) {
            later.deploy("orders", 0);
            refresh(later);
            IntStream.range(0, 2).forEach(more -> later.fleet.known().refresh());

            assertThat(later.fleet.known().all().get("orders").queues())
                    .isEqualTo(new KnownPort.Queues("QM1_1", "Q.orders", "", ""));
        }
    }

    @Test
    void aRefusalOutlastsAReadingFromBeforeIt(@TempDir Path directory) throws Exception {
        try (TestServer server = TestServer.start("one", POSTGRES, directory)) {
            FakePort port = server.deploy("orders", 0);
            IntStream.range(0, 6).forEach(earlyPoll -> refresh(server));
            List<PortSignals> before = new Ports(server.jmx).signals();
            port.with("State", "STOPPED").with("StoppedBy", "ADAPTER_STOPPED");
            new RefusedPorts(server.jmx).add(new RefusedPorts.Refusal("orders", "Bean", "Q", "it is invalid"));

            server.fleet.known().refresh(before);

            assertThat(server.fleet.known().refusedHere()).containsExactly("orders");
        }
    }

    private static void refresh(TestServer server) {
        await().until(() -> {
            server.fleet.known().refresh();
            return server.fleet.known().areCurrent();
        });
    }
}
