// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.port.message.QueueDepth;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.ra.config.QueueWatchSettings;
import io.github.backstop.ra.server.AdapterLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QueueDepthWatchTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private final AdapterLog log = new AdapterLog();
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private List<QueueDepth> queues = List.of();
    private boolean refuses;
    private boolean noThread;
    private boolean silent;
    private final Deque<Runnable> hanging = new ArrayDeque<>();
    private Instant now = NOW;
    private Runnable stop;
    private final QueueWatches watches = new QueueWatches(((InstantSource) () -> now).withZone(ZoneOffset.UTC),
            this::work, (delay, task) -> {
                waiting.add(task);
                return () -> waiting.remove(task);
            });

    @AfterEach
    void closeLog() {
        log.close();
    }

    private PortWatch watch(int seconds) {
        return watch("orders", "app", seconds, this::look);
    }

    private PortWatch watch(String port, String user, int seconds, Supplier<List<QueueDepth>> look) {
        PortWatch watch = new PortWatch(port, (place, poll) -> look.get().stream().filter(one -> one.place() == place)
                .findFirst().map(one -> new QueueSample(one, one.queue(), "QM1", "QM1_id", false, now)));
        stop = watches.start(watch, user, new QueueWatchSettings(Duration.ofSeconds(seconds), 10, Duration.ofHours(1)));
        return watch;
    }

    private List<QueueDepth> look() {
        if (refuses) {
            throw new MessageRefusedException("completion code 2, MQRC_NOT_AUTHORIZED 2035");
        }
        return queues;
    }

    private void work(Runnable task) {
        if (noThread) {
            throw new RejectedExecutionException();
        }
        if (silent) {
            hanging.add(task);
        } else {
            task.run();
        }
    }

    private void intervalPasses() {
        waiting.remove().run();
    }

    private static List<QueueDepth> backoutQueue(long depth, Instant oldest) {
        return List.of(new QueueDepth(MessagePlace.BACKOUT, "BOQ", depth, oldest));
    }

    private List<String> lines() {
        return log.lines().stream().filter(line -> line.contains("port orders")).toList();
    }

    @Test
    void looksOnceInEachIntervalAndKeepsWhatItSaw() {
        PortWatch watch = watch(60);
        assertThat(watch.depths()).isEmpty();
        queues = backoutQueue(3, NOW);

        intervalPasses();

        assertThat(watch.depths()).isEqualTo(queues);
        assertThat(waiting).hasSize(1);
        assertThat(lines()).isEmpty();
    }

    @Test
    void anIntervalOfZeroNeverLooks() {
        watch(0);

        assertThat(waiting).isEmpty();
    }

    @Test
    void warnsOnceWhenAQueueFillsAndAgainAfterItWasEmptied() {
        watch(60);
        queues = backoutQueue(10, NOW);
        intervalPasses();
        intervalPasses();
        assertThat(lines()).singleElement().asString().startsWith("BSTP0158W port orders: queue BOQ (BACKOUT) has 10 "
                + "messages").contains("resend or delete them", "queueWatchDepth=10");

        queues = backoutQueue(9, NOW);
        intervalPasses();
        queues = backoutQueue(11, NOW);
        intervalPasses();

        assertThat(lines()).hasSize(2);
    }

    @Test
    void oneOldMessageIsAWarningToo() {
        watch(60);
        queues = backoutQueue(1, NOW.minus(Duration.ofHours(1)));

        intervalPasses();

        assertThat(lines()).singleElement().asString().contains("the oldest since 2026-01-02T02:04:05Z");
    }

    @Test
    void saysOnceThatItMayNotLookAndLooksAgain() {
        PortWatch watch = watch(60);
        queues = backoutQueue(1, NOW);
        refuses = true;
        intervalPasses();
        intervalPasses();
        assertThat(lines()).singleElement().asString().startsWith("BSTP0159W port orders")
                .contains("2035", "queueWatchInterval=0");

        refuses = false;
        intervalPasses();

        assertThat(watch.depths()).hasSize(1);
    }

    @Test
    void withoutAThreadItWaitsForTheNextInterval() {
        PortWatch watch = watch(60);
        queues = backoutQueue(1, NOW);
        noThread = true;
        intervalPasses();
        noThread = false;

        intervalPasses();

        assertThat(watch.depths()).hasSize(1);
    }

    @Test
    void looksNoMoreOnceItIsClosed() {
        watch(60);

        stop.run();

        assertThat(waiting).isEmpty();
    }

    @Test
    void portsThatConnectAlikeShareATimerUntilTheLastOneLeaves() {
        PortWatch first = watch(60);
        watch("orders2", "app", 60, this::look);
        assertThat(waiting).hasSize(1);
        queues = backoutQueue(1, NOW);

        stop.run();
        intervalPasses();

        assertThat(first.depths()).isEqualTo(queues);
    }

    @Test
    void aSharedQueueIsReportedOnceEvenIfOneUserMayNotBrowseIt() {
        watch(60);
        watch("orders2", "other", 60, () -> backoutQueue(1, null));
        watch("orders3", "third", 60, this::look);
        queues = backoutQueue(1, NOW.minus(Duration.ofDays(1)));

        for (int poll = 0; poll < 6; poll++) {
            intervalPasses();
        }

        assertThat(lines()).singleElement().asString().contains("on queue manager QM1");
    }

    @Test
    void aRefreshPollsOnlyIfTheLastPollIsOlderThanAsked() {
        PortWatch watch = watch(60);
        watch.refresh(Duration.ofSeconds(2), Duration.ZERO);
        queues = backoutQueue(1, NOW);
        watch.refresh(Duration.ofSeconds(2), Duration.ZERO);
        assertThat(watch.depths()).isEmpty();

        now = NOW.plusSeconds(2);
        watch.refresh(Duration.ofSeconds(2), Duration.ZERO);

        assertThat(watch.depths()).isEqualTo(queues);
    }

    @Test
    void aSilentNetworkTakesOneThreadBlocksNoCallerAndMakesDepthsUnknown() {
        PortWatch watch = watch(60);
        queues = backoutQueue(1, NOW);
        intervalPasses();
        silent = true;
        watch.refresh(Duration.ZERO, Duration.ofMillis(1));
        assertThat(watch.depths()).isEqualTo(queues);

        now = NOW.plus(Duration.ofHours(1));
        intervalPasses();
        watch.refresh(Duration.ZERO, Duration.ofHours(1));

        assertThat(hanging).hasSize(1);
        assertThat(watch.depths()).isEmpty();
        hanging.remove().run();
        assertThat(watch.depths()).isEqualTo(queues);
    }
}
