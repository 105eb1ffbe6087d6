// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The releases wrote the markers for the queue manager QM/1: 1ec70a2e an empty file, and c18caf97 one that says it was
 * reached as QSG1 and as the group *SHOP. They must never be renamed or edited.
 */
class ReleasedCrashMarkerTest {
    private static final Path MARKERS = Path.of("src/test/resources/crash-markers");
    private static final String NAME = "QM%2F1.active";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void aReleasedMarkerTellsByWhichNamesItsQueueManagerWasReached() {
        CrashMarkers markers = new CrashMarkers(MARKERS.resolve("c18caf97"), new Properties());

        assertThat(markers.left()).containsExactly(markers.named("QM/1"));
        assertThat(List.of("QSG1", "*SHOP", "QM2"))
                .filteredOn(name -> markers.wasReachedBy(markers.named("QM/1"), name)).containsExactly("QSG1", "*SHOP");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs POSIX symbolic links")
    void markersThatCannotBeListedAreReported(@TempDir Path directory) throws IOException {
        try (AdapterLog log = new AdapterLog()) {
            assertThat(new CrashMarkers(directory.resolve("missing"), new Properties()).left()).isEmpty();
            Path loop = Files.createSymbolicLink(directory.resolve("loop"), directory.resolve("loop"));
            assertThat(new CrashMarkers(loop, new Properties()).left()).isEmpty();

            assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0442W")).singleElement().asString()
                    .contains(loop.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1ec70a2e", "c18caf97"})
    void recoveryWaitsForTheQueueManagerThatAReleasedMarkerNames(String release, @TempDir Path directory)
            throws Exception {
        Files.copy(MARKERS.resolve(release).resolve(NAME), directory.resolve(NAME));
        try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM/1").start();
                AdapterLog log = new AdapterLog()) {
            queueManager.mqsc("STOP CHANNEL(SYSTEM.DEF.SVRCONN)");
            BackstopResourceAdapter adapter = new BackstopResourceAdapter();
            adapter.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
            adapter.setQueueManager("QM/1");
            ConnectionSettings settings = ConnectionSettings.of(adapter, null);
            FutureTask<Boolean> recovery = new FutureTask<>(() -> {
                new CrashRecoveryGate(Optional.of(directory), true, new Properties()).connect(settings,
                        new MqConnections(settings)::xaConnection, MqConnections::queueManagerId).close();
                return true;
            });
            new Thread(recovery, "recovery").start();

            await().until(() -> log.lines().stream().anyMatch(line -> line.startsWith("BSTP0441W")));
            assertThat(recovery).isNotDone();
            queueManager.mqsc("START CHANNEL(SYSTEM.DEF.SVRCONN)");
            assertThat(recovery).succeedsWithin(PATIENCE).isEqualTo(true);
        }
    }
}
