// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceLinksTest {
    @AfterEach
    void clear() {
        System.clearProperty(TraceLinks.PROPERTY);
    }

    @Test
    void theTemplateGetsTheId() {
        assertThat(TraceLinks.href("ab") + TraceLinks.problem()).isEmpty();

        System.setProperty(TraceLinks.PROPERTY, "https://traces.example.com/t/{traceId}?x=1");
        assertThat(TraceLinks.href("ab")).isEqualTo("https://traces.example.com/t/ab?x=1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"javascript:{traceId}", "https://traces.example.com/"})
    void anInvalidOneIsNamed(String template) {
        System.setProperty(TraceLinks.PROPERTY, template);

        assertThat(TraceLinks.href("ab")).isEmpty();
        assertThat(TraceLinks.problem()).contains("backstop.trace.url");
    }
}
