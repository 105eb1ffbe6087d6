// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static io.github.backstop.runtime.Fault.bare;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.QuietPortLog;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random mixes of outages, poison and restarts. A failure names its seed. */
@ExtendWith(QuietPortLog.class)
@Tag("adapter")
class OutageMixTest {
    private static final Throwable KNOWN = bare(new IllegalStateException(new SQLException("no connection", "08001")));
    private static final List<Throwable> OUTAGES = List.of(KNOWN, bare(new IllegalStateException("no")),
            SimulatedQueue.ROLLBACK_ONLY);
    private static final List<Throwable> POISONS = Stream.concat(OUTAGES.stream(),
            Stream.of(bare(new NumberFormatException("x")), bare(new NullPointerException()))).toList();

    /** One history, drawn from its seed. */
    private static final class Mix {
        final Random random;
        final Map<String, Throwable> poison = new HashMap<>();
        final List<String> good = new ArrayList<>();
        final SimulatedQueue queue;
        Throwable outage;

        Mix(long seed, int threshold) {
            random = new Random(seed);
            queue = new SimulatedQueue(threshold, id -> outage != null ? outage : poison.get(id), "maximumRetries",
                    String.valueOf(threshold + 2));
        }

        void putGood(int count) {
            for (int i = 0; i < count; i++) {
                good.add("good" + good.size());
                queue.put(good.get(good.size() - 1));
            }
        }

        void putPoison(int count) {
            Throwable thrown = POISONS.get(random.nextInt(POISONS.size()));
            for (int i = 0; i < count; i++) {
                String id = "bad" + poison.size();
                poison.put(id, thrown);
                queue.put(id);
            }
        }

        /** It begins between any two deliveries. Two messages are the least that can show an unknown cause. */
        void outage() {
            for (int steps = random.nextInt(30); steps > 0; steps--) {
                queue.step();
            }
            outage = OUTAGES.get(random.nextInt(OUTAGES.size()));
            putGood(2 + random.nextInt(20));
            queue.runFor(random.nextInt(300));
            if (random.nextInt(3) == 0) {
                queue.restartServer();
                queue.runFor(random.nextInt(100));
            }
            outage = null;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void goodMessagesAreProcessedOnceAndOnlyPoisonIsMoved(int threshold) {
        for (long seed = 0; seed < 25; seed++) {
            Mix mix = new Mix(seed, threshold);
            for (int phase = 0; phase < 8; phase++) {
                switch (mix.random.nextInt(4)) {
                    case 0 -> mix.putGood(mix.random.nextInt(30));
                    case 1 -> mix.putPoison(mix.random.nextInt(4) == 0 ? 25 : 1 + mix.random.nextInt(2));
                    case 2 -> mix.outage();
                    default -> mix.queue.runFor(mix.random.nextInt(90));
                }
            }
            // Only a success tells the last bad messages from an outage.
            for (int round = 0; round < 12 && !mix.queue.waiting().isEmpty(); round++) {
                mix.putGood(5);
                mix.queue.runFor(120);
            }
            assertThat(mix.queue.backedOut).as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(mix.poison.keySet());
            assertThat(mix.queue.processed).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(mix.good);
        }
    }

    @Test
    void withoutAThresholdOutagesKeepTheOrderAndStopNothing() {
        for (long seed = 0; seed < 25; seed++) {
            Mix mix = new Mix(seed, 0);
            for (int phase = 0; phase < 4; phase++) {
                mix.outage();
                mix.queue.runFor(mix.random.nextInt(90));
            }
            mix.queue.runFor(60);
            assertThat(mix.queue.processed).as("seed %d", seed).isEqualTo(mix.good);
        }
    }
}
