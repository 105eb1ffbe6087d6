// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.check.CheckReport.CheckFinding;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FixGroupTest {
    @Test
    void eachFixHeadsTheFindingsThatItMends() {
        assertThat(FixGroup.of(List.of(finding("port A", "do a, b"), finding("port B", "do a, c"),
                finding("port C", "do a, b")))).flatExtracting(FixGroup::fix, group -> group.findings().size())
                .containsExactly("do a, b", 2, "do a, c", 1);
    }

    @Test
    void manyFixesOfOneRuleAreOneGroup() {
        assertThat(FixGroup.of(Stream.of("A", "B", "C", "D").map(name -> finding("port " + name, "alter " + name))
                .toList())).extracting(FixGroup::fix)
                .containsExactly("alter A (for port A; the others have theirs below)");
    }

    private static CheckFinding finding(String subject, String remedy) {
        return new CheckFinding("NOTE", "RULE", subject, List.of("one"), "text", remedy, false);
    }
}
