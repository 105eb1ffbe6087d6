// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.port.message.QueueDepth;
import io.github.backstop.port.message.QueueSample;
import io.github.backstop.ra.config.QueueWatchSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How old the budget lets the figures of 200 ports become, in virtual time. */
class ManyPortsWatchTest {
    private static final Duration REFRESH = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    /** For an input and a backout queue that both hold messages. */
    private static final int CALLS_FOR_EACH_PORT = 12;

    private final Deque<Runnable> timers = new ArrayDeque<>();
    private Instant now = Instant.parse("2026-01-02T03:04:00Z");
    private Runnable duringRead = () -> { };
    private final QueueWatches watches = new QueueWatches(((InstantSource) () -> now).withZone(ZoneOffset.UTC),
            Runnable::run, (delay, task) -> {
                timers.add(task);
                return () -> timers.remove(task);
            });
    private final List<PortWatch> ports = IntStream.range(0, 200).mapToObj(i -> watch("Q" + i)).toList();

    private PortWatch watch(String queue) {
        PortWatch port = new PortWatch(queue, (place, poll) -> {
            if (place != MessagePlace.INPUT) {
                return Optional.empty();
            }
            duringRead.run();
            poll.once(new QueuePoll.Request<>(ProbeNotes.class, ""), ProbeNotes::new).spent(CALLS_FOR_EACH_PORT);
            return Optional.of(new QueueSample(new QueueDepth(place, queue, 1, now), queue, "QM1", "id", false, now));
        });
        watches.start(port, "app", new QueueWatchSettings(INTERVAL, 0, Duration.ZERO));
        return port;
    }

    private void refresh(List<PortWatch> shown) {
        now = now.plus(REFRESH);
        shown.forEach(port -> port.refresh(REFRESH, Duration.ZERO));
    }

    private static Instant readAt(PortWatch port) {
        return port.samples().get(0).sampledAt();
    }

    /** The console calls a port stalled after two polls 45 seconds apart, so these two bound it at two minutes. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16, 29, 30})
    void eachRegularPollReadsEveryPortWheneverThePageIsClosed(int refreshes) {
        for (int minute = 0; minute < 2; minute++) {
            Instant due = now.plus(INTERVAL);
            IntStream.range(0, refreshes).forEach(any -> refresh(ports));
            now = due;

            timers.remove().run();

            assertThat(ports).extracting(ManyPortsWatchTest::readAt).containsOnly(due);
        }
    }

    @Test
    void theFirstPageShowsEveryPort() {
        refresh(ports.subList(0, 1));

        assertThat(ports).extracting(ManyPortsWatchTest::readAt).containsOnly(now);
    }

    @Test
    void aRegularPollIsNotLostBehindOneForAPage() {
        timers.remove().run();
        duringRead = () -> {
            duringRead = () -> { };
            timers.remove().run();
        };

        refresh(ports.subList(0, 1));

        assertThat(ports).extracting(ManyPortsWatchTest::readAt).containsOnly(now);
    }

    @Test
    void aSuspectedPortIsReadAtOnce() {
        timers.remove().run();
        now = now.plusSeconds(45);

        ports.get(150).refresh(Duration.ofSeconds(15), Duration.ZERO);

        assertThat(readAt(ports.get(150))).isEqualTo(now);
    }

    @Test
    void thePortOfAnOpenPageIsReadAtEachRefreshThoughTheOverviewAsksForAll() {
        timers.remove().run();
        PortWatch open = ports.get(150);
        IntStream.range(0, 10).forEach(any -> refresh(ports));

        for (int i = 0; i < 15; i++) {
            now = now.plus(REFRESH);
            open.refresh(REFRESH.minusMillis(500), Duration.ZERO);
            ports.forEach(port -> port.refresh(REFRESH, Duration.ZERO));

            assertThat(readAt(open)).isEqualTo(now);
        }
        assertThat(ports).filteredOn(port -> readAt(port).equals(now)).hasSizeLessThan(20);
    }

    @Test
    void aLostConnectionMakesAllFiguresUnknownAtOnce() {
        timers.remove().run();
        IntStream.range(0, 10).forEach(any -> refresh(ports));
        duringRead = () -> {
            throw new MessageRefusedException("2009");
        };

        refresh(ports);

        assertThat(ports).allMatch(port -> port.samples().isEmpty());
    }
}
