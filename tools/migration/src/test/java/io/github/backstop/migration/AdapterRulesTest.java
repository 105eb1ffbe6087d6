// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.application.AdapterRules;
import io.github.backstop.ra.config.GeneratedPort;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdapterRulesTest {

    @Test
    void itRefusesTheModesThatTheAdapterRefuses() {
        assertThat(GeneratedPort.all().limit(1000)).allSatisfy(port -> {
            String verdict = port.adaptersVerdict();

            assertThat(new AdapterRules(port.activation()).port(port.isTopic()).refusals())
                    .isEqualTo(verdict.startsWith("starts") ? List.of()
                            : List.of(verdict.replace(" is invalid; expected", ", but the adapter expects")));
        });
    }

    @Test
    void aVariableRefusesNoOtherSetting() {
        assertThat(new AdapterRules(Map.of("keepOrder", "true", "retryFor", "${time}")).port(false).refusals())
                .isEmpty();
    }
}
