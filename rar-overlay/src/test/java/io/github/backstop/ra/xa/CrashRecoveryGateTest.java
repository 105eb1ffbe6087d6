// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.server.AdapterLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashRecoveryGateTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").start();
    private final AdapterLog log = new AdapterLog();
    private CrashRecoveryGate lastRun;

    @BeforeEach
    void theLastRunPreparedABranchAndTheChannelIsDown() {
        lastRun = new CrashRecoveryGate(Optional.of(directory));
        lastRun.mark("QM1_2026-01-02_03.04.05");
        queueManager.mqsc("STOP CHANNEL(SYSTEM.DEF.SVRCONN)");
    }

    @AfterEach
    void close() {
        queueManager.close();
        log.close();
    }

    private CompletableFuture<Void> recover(String name) {
        BackstopResourceAdapter adapter = new BackstopResourceAdapter();
        adapter.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
        adapter.setQueueManager(name);
        return CompletableFuture.runAsync(() -> new CrashRecoveryGate(Optional.of(directory))
                .awaitQueueManager(ConnectionSettings.of(adapter, null)));
    }

    private CompletableFuture<Void> waitingRecovery(String name) {
        CompletableFuture<Void> recovery = recover(name);
        await().atMost(PATIENCE).until(() -> log.lines().stream().anyMatch(line -> line.startsWith("BSTP0441W")));
        assertThat(recovery).isNotDone();
        return recovery;
    }

    @Test
    void waitsForTheQueueManagerAfterACrash() {
        CompletableFuture<Void> recovery = waitingRecovery("QM1");
        queueManager.mqsc("START CHANNEL(SYSTEM.DEF.SVRCONN)");
        assertThat(recovery).succeedsWithin(PATIENCE);
    }

    @Test
    void deletingTheMarkerEndsTheWait() throws IOException {
        CompletableFuture<Void> recovery = waitingRecovery("");
        Files.delete(directory.resolve("QM1.active"));
        assertThat(recovery).succeedsWithin(PATIENCE);
    }

    @Test
    void doesNotWaitForAnUnusedQueueManagerOrAfterAnOrderlyStop() {
        assertThat(recover("QM2")).succeedsWithin(PATIENCE);
        lastRun.stop();
        assertThat(recover("QM1")).succeedsWithin(PATIENCE);
    }
}
