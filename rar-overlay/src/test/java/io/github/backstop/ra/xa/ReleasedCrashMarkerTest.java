// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release wrote the marker, an empty file, for the queue manager QM/1. It must never be renamed or edited. */
class ReleasedCrashMarkerTest {
    private static final Path MARKER = Path.of("src/test/resources/crash-markers/1ec70a2e/QM%2F1.active");
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void recoveryWaitsForTheQueueManagerThatAReleasedMarkerNames(@TempDir Path directory) throws Exception {
        Files.copy(MARKER, directory.resolve(MARKER.getFileName()));
        try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM/1").start();
                AdapterLog log = new AdapterLog()) {
            queueManager.mqsc("STOP CHANNEL(SYSTEM.DEF.SVRCONN)");
            BackstopResourceAdapter adapter = new BackstopResourceAdapter();
            adapter.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
            adapter.setQueueManager("QM/1");
            ConnectionSettings settings = ConnectionSettings.of(adapter, null);
            FutureTask<Boolean> recovery = new FutureTask<>(() -> {
                new CrashRecoveryGate(Optional.of(directory)).connect(settings,
                        new MqConnections(settings)::xaConnection, MqConnections::queueManagerId).close();
                return true;
            });
            new Thread(recovery, "recovery").start();

            await().atMost(PATIENCE).until(() -> log.lines().stream().anyMatch(line -> line.startsWith("BSTP0441W")));
            assertThat(recovery).isNotDone();
            queueManager.mqsc("START CHANNEL(SYSTEM.DEF.SVRCONN)");
            assertThat(recovery).succeedsWithin(PATIENCE).isEqualTo(true);
        }
    }
}
