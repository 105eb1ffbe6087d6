// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.explain.Situation;
import io.github.backstop.port.rules.DestinationFacts;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExplainedVerdictsTest {

    @Test
    void explainAgreesWithTheAdapter() {
        assertThat(GeneratedPort.all().limit(1000)).allSatisfy(port -> {
            Map<String, String> typed = new HashMap<>(port.settings());
            typed.putAll(Map.of("subscription", !port.isTopic() ? "NONE" : port.isDurable() ? "DURABLE" : "NON_DURABLE",
                    "sharedSubscription", String.valueOf(port.isShared()), "nonASFTimeout", port.nonAsf() ? "500" : "0",
                    "wrapped", String.valueOf(port.source() == GeneratedPort.Source.WRAPPED)));

            // Neither has asked the queue for its BOTHRESH.
            assertThat(GeneratedPort.verdict(() ->
                    Situation.of(typed, DestinationFacts.NONE).decision().orElseThrow().asMap()))
                    .isEqualTo(port.adaptersVerdict());
        });
    }
}
