// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.explain.Warning;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RuleDocumentationTest {

    @Test
    void theManualHasThePageThatTheCodeGives() {
        assertThat(Path.of("../../docs/reference/rules.md")).content()
                .as("write it anew: " + RuleDocumentation.COMMAND).isEqualTo(RuleDocumentation.text());
    }

    @Test
    void eachNameThatCheckAcceptsHasOneRow() {
        Stream.<Enum<?>[]>of(Rule.values(), Warning.Kind.values()).flatMap(Arrays::stream).forEach(rule ->
                assertThat(RuleDocumentation.text()).containsOnlyOnce("\n| `" + rule.name() + "` | "));
    }
}
