// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.bench.broker.Broker;
import io.github.backstop.bench.broker.Manner;
import io.github.backstop.bench.broker.Provider;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * That the loads run and check what they get; nothing about how fast. In a thread of its own, as clients of the peers
 * have waits that no interrupt ends.
 */
@Timeout(value = 4, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class LoadsTest {

    @ParameterizedTest
    @CsvSource({
        "BACKSTOP, one-way, one-way",
        "ACTIVEMQ, one-way, one-way",
        "ACTIVEMQ, inflow, inflow",
        "ACTIVEMQ, inflow-behind-port, inflow",
        "ACTIVEMQ, inflow-xa, inflow",
        "ACTIVEMQ, inflow-xa-behind-port, inflow"})
    void aSliceCountsWhatItDid(Provider provider, String name, String figure) throws Exception {
        try (Broker broker = provider.start(10);
                Load load = Loads.open(name, provider, new Terms("BENCH.", broker.port(), Manner.CONFIRMED, 100, 2))) {
            Map<String, Measure> measured = load.slice(20);

            assertThat(measured.get(figure).operations()).isPositive()
                    .isEqualTo(measured.get(figure).times().getTotalCount());
        }
    }
}
