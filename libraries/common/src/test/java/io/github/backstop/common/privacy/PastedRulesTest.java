// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rule that was copied from a page or a terminal looks right, so it must hide what it seems to. */
class PastedRulesTest {
    @TempDir
    private Path directory;

    private Privacy read(String rule) throws IOException {
        return Privacy.of(Files.writeString(directory.resolve("privacy.txt"), rule));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hide port A,\u00a0LÖHNE", "\u00a0hide\u00a0port\u00a0LÖHNE\u00a0",
        "hide port LO\u0308HNE", "hide port LÖHNE\u200b"})
    void aPortIsHidden(String rule) throws IOException {
        assertThat(read(rule).hides("LÖHNE")).isTrue();
        assertThat(read(rule).hides("LO\u0308HNE")).isTrue();
        assertThat(read(rule).hides("ORDERS")).isFalse();
    }

    @Test
    void aFieldIsMasked() throws IOException {
        assertThat(read("mask field pin,\u00a0gro\u0308ße").property("größe", "180")).isEqualTo("***");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Köln\u00a0\\d+", "Ko\u0308ln \\d+", "Köln \\d+\u00a0", "\u200bKöln \\d+"})
    void aPatternMatchesWithAWarning(String pattern) throws IOException {
        Privacy privacy = read("mask pattern " + pattern);

        assertThat(privacy.text("in Köln 12")).isEqualTo("in *******");
        assertThat(privacy.warnings()).singleElement().asString().contains("line 1", "Type it again");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\u001b[31mPAYROLL\u001b[0m", "“PAYROLL”", "PAYROLL; CLAIMS"})
    void aNameWithStrayCharactersIsHiddenWithAWarning(String name) throws IOException {
        Privacy privacy = read("hide port " + name);

        assertThat(privacy.hides("PAYROLL")).isTrue();
        assertThat(privacy.hides("ORDERS")).isFalse();
        assertThat(privacy.warnings()).singleElement().asString().contains("line 1", "without quotes");
    }
}
