// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.check.CheckReport.CheckFinding;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixGroupTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "set a profile, with BOTHRESH(0) | set a profile in place of x | set a profile",
        "if the order matters, do a | if the order matters, do b"
            + " | if the order matters, do a (for port A; the others are above)"})
    void theSharedFixSaysWhatToDo(String first, String second, String shown) {
        assertThat(FixGroup.of(List.of(finding("port A", first), finding("port B", second))))
                .flatExtracting(FixGroup::heading, FixGroup::fix).containsExactly("port A and 1 more", shown);
    }

    private static CheckFinding finding(String subject, String remedy) {
        return new CheckFinding("NOTE", "RULE", subject, List.of("one"), "text", remedy, false);
    }
}
