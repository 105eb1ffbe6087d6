// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.bench.report.Sample;
import org.junit.jupiter.api.Test;

class SettingTest {

    @Test
    void aControlThatDiffersFromItselfIsNotSteady() {
        assertThat(Setting.steady(new Sample(1.1, 0.6, 1.9))).isTrue();
        assertThat(Setting.steady(new Sample(1.2, 1, 1.9))).isFalse();
        assertThat(Setting.steady(new Sample(1, 0.4, 1.9))).isFalse();
        assertThat(Setting.steady(new Sample(1, 0.9, 2.1))).isFalse();
    }
}
