// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FingerprintTest {
    @Test
    void theStoredTextIsMadeOfCrc32cValues() {
        assertThat(Fingerprint.of(Map.of("123456789", "", "", "123456789")).text())
                .isEqualTo("00000000e3069283.e306928300000000");
    }

    @Test
    void onlyTraitsThatBothHaveMustAgree() {
        Fingerprint received = Fingerprint.of(Map.of("time", "1", "text", "a"));

        assertThat(received.matches(Fingerprint.of(Map.of("time", "1", "bytes", "b")))).isTrue();
        assertThat(received.matches(Fingerprint.NONE)).isTrue();
        assertThat(received.matches(Fingerprint.of(Map.of("time", "1", "text", "b")))).isFalse();
    }

    @Test
    void manyTraitsAllCountWithinTheLengthLimit() {
        Map<String, String> traits = new HashMap<>();
        for (int i = 0; i < 100; i++) {
            traits.put("usr." + i, "same");
        }
        Fingerprint one = Fingerprint.of(traits);
        traits.put("usr.99", "other");

        assertThat(one.text()).hasSizeLessThanOrEqualTo(340);
        assertThat(one.matches(Fingerprint.of(traits))).isFalse();
    }
}
