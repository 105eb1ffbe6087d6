// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.ra.config.GeneratedPort;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OfflineVerdictTest {

    @Test
    void itRefusesTheModesThatTheAdapterRefuses() {
        assertThat(GeneratedPort.all().limit(1000)).allSatisfy(port -> {
            String verdict = port.adaptersVerdict();

            assertThat(AdapterVerdict.ofPort(port.activation(), port.isTopic()).stream()
                    .map(Refusal::toString).toList())
                    .isEqualTo(verdict.startsWith("starts") ? List.of()
                            : List.of(verdict.replace(" is invalid; expected", ", but the adapter expects")));
        });
    }

    @Test
    void aVariableRefusesNoOtherSetting() {
        assertThat(AdapterVerdict.ofPort(Map.of("keepOrder", "true", "retryFor", "${time}"), false)).isEmpty();
    }
}
