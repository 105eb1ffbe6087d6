// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.poison;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search for the end of a queue whose ids are numbers. */
class BatchSearchTest {

    private long now;
    private int first;
    private int last = 20_000;
    private int millisPerId = 1;
    private final BatchSearch search = new BatchSearch(() -> now);

    private List<String> ids(Optional<String> after, int most) {
        int start = after.map(Integer::valueOf).map(id -> id < first ? last + 1 : id + 1).orElse(first);
        List<String> ids = IntStream.rangeClosed(start, last).limit(most).mapToObj(String::valueOf).toList();
        now += (long) ids.size() * millisPerId;
        return ids;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 30})
    void anAttemptBrowsesForSixSecondsOnAnyNetwork(int roundTrip) {
        millisPerId = roundTrip;
        int reached = Integer.parseInt(search.newest("Q1", this::ids).get(0));
        assertThat(now).isBetween(5990L, 6000L);
        assertThat(Integer.parseInt(search.newest("Q1", this::ids).get(0))).isEqualTo(2 * reached - 29);
    }

    @Test
    void atTheEndOfTheQueueOnlyTheNewestAreReadAgain() {
        last = 1000;
        search.newest("Q1", this::ids);
        now = 0;
        assertThat(search.newest("Q1", this::ids)).hasSize(30).startsWith("1000").endsWith("971");
        assertThat(now).isEqualTo(30);

        first = 999;
        assertThat(search.newest("Q1", this::ids)).containsExactly("1000", "999");
    }

    @Test
    void aGoodMessageIsRememberedForTheGivenTime() {
        assertThat(search.hasFoundWithin(Duration.ofMinutes(1))).isFalse();
        search.foundGoodMessage();
        now += 59_999;
        assertThat(search.hasFoundWithin(Duration.ofMinutes(1))).isTrue();
        now++;
        assertThat(search.hasFoundWithin(Duration.ofMinutes(1))).isFalse();
    }
}
