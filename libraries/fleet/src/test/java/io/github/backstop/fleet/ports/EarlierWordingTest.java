// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.status.PortStatus;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts are those that 0.7.0 writes into the fleet's tables. */
class EarlierWordingTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Recovering | RECOVERING | checking with other messages whether this is an outage | OUTAGE_CHECK | ''
            Recovering | RECOVERING | could not connect: most frequent cause: x | CONNECTION | ''
            Problem | STARTED | recovery after a crash is waiting for database shop | RECOVERY | ''
            Failing | STARTED | most frequent cause: shop.NoStock: sold out | '' | shop.NoStock: sold out
            """)
    void aRowGetsTheFactsInItsReason(String label, String state, String reason, String waits, String cause) {
        PortStatus row = PortStatus.read(Map.of("condition", label, "state", state));
        assertThat(EarlierWording.status(row, reason).fields()).containsEntry("waitsFor", waits)
                .containsEntry("cause", cause);
    }

    @ParameterizedTest
    @CsvSource({"stopped, stopped on a", "half open: x: y, half open on a: x: y"})
    void anAnswerIsWrittenAndReadAsBefore(String text, String withServer) {
        assertThat(EarlierWording.effect(text).text()).isEqualTo(text);
        assertThat(EarlierWording.effect(text).text(" on a")).isEqualTo(withServer);
    }
}
