// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.platform.PayaraResync.Progress;
import io.github.backstop.platform.recovery.AwaitedResource;
import io.github.backstop.platform.recovery.RecoveryWait;
import io.github.backstop.platform.recovery.RecoveryWatch;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.RecoveryFindings;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.runtime.support.PortFixture;
import io.github.backstop.runtime.support.VirtualTime;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.management.MBeanServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryWatchTest {
    private final MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();
    private final VirtualTime time = new VirtualTime();
    private Progress progress = Progress.NOT_BEGUN;
    private final RecoveryWatch watch = RecoveryWatch.start(() -> progress, time::schedule);

    @AfterEach
    void close() {
        watch.close();
    }

    private List<String> shownAfter(Progress now, int seconds) {
        progress = now;
        for (int second = 0; second < seconds; second++) {
            time.advance(Duration.ofSeconds(1));
        }
        return RecoveryWait.all(jmx).stream().map(AwaitedResource::name).toList();
    }

    @ParameterizedTest
    @CsvSource({"DIED, 4, a restart of the server, has died", "RUNNING, 62, an unknown resource, has not ended"})
    void portsAndTheCheckShowItWithTheWayOut(Progress now, int seconds, String name, String text) {
        PortFixture idle = new PortFixture().open();
        PortFixture busy = new PortFixture().open();
        busy.deliver("ID:1", 1, DeliveryOutcome.COMMITTED, null);

        assertThat(shownAfter(now, seconds)).containsExactly(name);

        assertThat(List.of(idle.port.health(), busy.port.health())).allSatisfy(health -> {
            assertThat(health.condition()).isEqualTo("PROBLEM");
            assertThat(health.problem()).contains(text).containsIgnoringCase("restart the server");
        });
        assertThat(RecoveryFindings.of(jmx, List.of())).singleElement().satisfies(finding -> {
            assertThat(finding.severity()).isEqualTo(Finding.Severity.ERROR);
            assertThat(finding.toString()).contains(text, "restart the server");
        });
        assertThat(busy.deliver("ID:2", 1, DeliveryOutcome.COMMITTED, null)).as("the port holds nothing up").isTrue();
        assertThat(shownAfter(Progress.ENDED, 2)).isEmpty();
    }

    @Test
    void aHealthyStartShowsNothingAndLeavesNoTimer() {
        assertThat(shownAfter(Progress.NOT_BEGUN, 600)).isEmpty();
        assertThat(shownAfter(Progress.RUNNING, 50)).isEmpty();
        assertThat(shownAfter(Progress.DIED, 2)).as("one look").isEmpty();
        assertThat(shownAfter(Progress.ENDED, 2)).isEmpty();
        assertThat(time.timers()).isZero();
    }

    @Test
    void aWaitForAKnownResourceIsNotShownTwice() {
        assertThat(shownAfter(Progress.RUNNING, 100)).containsExactly("an unknown resource");
        try (RecoveryWait wait = RecoveryWait.forDatabase("shop")) {
            wait.failed(Sentence.of("down"), List.of(Path.of("marker")));
            assertThat(shownAfter(Progress.RUNNING, 600)).containsExactly("database shop");
        }
        assertThat(shownAfter(Progress.RUNNING, 10)).isEmpty();
        assertThat(shownAfter(Progress.RUNNING, 60)).containsExactly("an unknown resource");
    }

    @Test
    void twoAdaptersShowItOnceUntilBothHaveStopped() {
        RecoveryWatch second = RecoveryWatch.start(() -> progress, time::schedule);
        assertThat(shownAfter(Progress.DIED, 600)).containsExactly("a restart of the server");
        second.close();
        assertThat(shownAfter(Progress.DIED, 2)).hasSize(1);
        watch.close();
        assertThat(shownAfter(Progress.DIED, 10)).isEmpty();
    }
}
