// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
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

    private List<Found> ids(Optional<Found> from, int most) {
        int start = from.map(found -> Integer.valueOf(found.token())).map(id -> id < first ? last + 1 : id)
                .orElse(first);
        List<Found> ids = IntStream.rangeClosed(start, last).limit(most).mapToObj(String::valueOf)
                .map(id -> new Found(id, id, 0)).toList();
        now += (long) ids.size() * millisPerId;
        return ids;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 30})
    void anAttemptBrowsesForSixSecondsOnAnyNetwork(int roundTrip) {
        millisPerId = roundTrip;
        int reached = Integer.parseInt(search.newest("Q1", this::ids).get(0).id());
        assertThat(now).isBetween(5990L, 6000L);
        assertThat(Integer.parseInt(search.newest("Q1", this::ids).get(0).id())).isEqualTo(2 * reached - 30);
    }

    @Test
    void atTheEndOfTheQueueOnlyTheNewestAreReadAgain() {
        last = 1000;
        search.newest("Q1", this::ids);
        now = 0;
        assertThat(search.newest("Q1", this::ids)).map(Found::id).hasSize(30).startsWith("1000").endsWith("971");
        assertThat(now).isEqualTo(31);

        first = 999;
        assertThat(search.newest("Q1", this::ids)).map(Found::id).containsExactly("1000", "999");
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
