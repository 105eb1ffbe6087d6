// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.failure.FailureCause;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeliveryStatisticsTest {
    private final DeliveryStatistics statistics = new DeliveryStatistics();

    @Test
    void eachBucketIncludesItsBoundAndAllBelowIt() {
        statistics.took(1_000_000);
        statistics.took(1_000_001);
        statistics.took(Duration.ofHours(1).toNanos());

        assertThat(statistics.histogram()).containsEntry("0.001", 1L).containsEntry("0.005", 2L)
                .containsEntry("300.0", 2L).containsEntry("+Inf", 3L);
        assertThat(statistics.totalMicros()).isEqualTo(3_600_002_000L);
    }

    @Test
    void theNumberOfCausesIsBoundedAndKnownOnesKeepCounting() {
        IntStream.range(0, 100).forEach(i -> statistics.failed(new FailureCause("a.E" + i, "", "")));
        statistics.failed(new FailureCause("a.E0", "", ""));
        statistics.failed(FailureCause.NONE);

        assertThat(statistics.failures()).hasSize(22).containsEntry("a.E0", 2L).containsEntry("other", 80L)
                .containsEntry("none", 1L);
    }
}
