// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static io.github.backstop.runtime.retry.Examples.NOON;
import static io.github.backstop.runtime.retry.Examples.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.verdict.Blame;
import io.github.backstop.port.verdict.Evidence;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecentOutcomesTest {

    private final MessageStates states = new MessageStates(() -> 0, () -> Examples.NOON);
    private final RecentOutcomes recent = new RecentOutcomes(states);

    private Evidence failed(Suspect suspect) {
        states.record(suspect.message(), count -> count);
        return recent.failed(suspect, OptionalLong.of(suspect.serial()), false, false);
    }

    @Test
    void onlyADeliveryThatBeganAfterTheFailureSpeaksAgainstTheMessage() {
        Suspect bad = suspect("bad", Blame.UNKNOWN, "shop.Failure", 7);
        failed(bad);
        recent.succeeded(7);
        assertThat(failed(bad)).extracting(Evidence::failsAlone, Evidence::succeededSince)
                .containsExactly(false, false);
        recent.succeeded(8);
        assertThat(failed(bad)).extracting(Evidence::failsAlone, Evidence::succeededSince).containsExactly(true, true);
        assertThat(failed(suspect("bad", Blame.UNKNOWN, "shop.Other", 9)).failsAlone()).isFalse();
    }

    @Test
    void aRunOfPoisonExplainsOnlyFailuresThatAreLikeItOrUnknown() {
        Suspect poison = suspect("poison", Blame.ENVIRONMENT);
        Suspect alike = suspect("alike", Blame.ENVIRONMENT);
        Suspect other = suspect("other", Blame.ENVIRONMENT, "shop.Other", 1);
        Stream.of(poison, alike, other).forEach(this::failed);
        assertThat(recent.isInRun()).isFalse();
        recent.proved(poison, List.of(alike, other), 4);
        assertThat(recent.isInRun()).isTrue();
        assertThat(failed(alike)).extracting(Evidence::failsAlone, Evidence::badMessagesAhead)
                .containsExactly(true, 4);
        assertThat(failed(other)).extracting(Evidence::failsAlone, Evidence::badMessagesAhead)
                .containsExactly(false, 0);
        assertThat(failed(suspect("unknown", Blame.UNKNOWN)).badMessagesAhead()).isEqualTo(4);
    }

    @Test
    void anOutageExcusesAMessageThatFailedAloneOnlyIfThatWasRecentAndAlike() {
        Suspect alone = suspect("alone", Blame.UNKNOWN);
        failed(alone);
        recent.succeeded(2);
        failed(alone);
        assertThat(recent.excuse(suspect("last", Blame.UNKNOWN), NOON)).isEmpty();
        failed(alone);
        assertThat(recent.excuse(suspect("last", Blame.ENVIRONMENT), NOON.minusSeconds(1))).isEmpty();
        failed(alone);
        assertThat(recent.excuse(suspect("last", Blame.UNKNOWN), NOON.minusSeconds(1))).containsExactly(alone);
        assertThat(recent.excuse(suspect("last", Blame.UNKNOWN), NOON.minusSeconds(1))).isEmpty();
    }

    @Test
    void theOldestFailureIsForgottenAtTheLimit() {
        int suspects = 0;
        for (int number = 0; number <= MessageStates.MAX_MESSAGES; number++) {
            suspects = failed(suspect("m" + number, Blame.UNKNOWN)).suspects();
        }
        assertThat(suspects).isEqualTo(MessageStates.MAX_MESSAGES);
        assertThat(states.hasId("m0")).isFalse();
        assertThat(states.hasId("m1")).isTrue();
    }
}
