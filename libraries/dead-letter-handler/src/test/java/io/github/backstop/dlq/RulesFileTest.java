// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.dlq.rules.Action;
import io.github.backstop.dlq.rules.RulesTable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RulesFileTest {
    private static final String RULE = "REASON(MQRC_Q_FULL) ACTION(FWD) FWDQ('CLAIMS.OVERFLOW') FWDQM('QM1')";

    @TempDir
    Path directory;

    private Action action(String text, Charset charset) throws IOException {
        Path file = Files.writeString(directory.resolve("dlq.rul"), text, charset);
        return RulesTable.parse(RulesFile.read(file), ClientConstants.NAMES).rules().get(0).action();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "ISO-8859-1, false", "UTF-16LE, true", "UTF-16BE, true"})
    void aLongLineIsReadInAnyEncoding(Charset charset, boolean mark) throws IOException {
        Action action = action((mark ? "\ufeff" : "") + "WAIT(NO)\r\n* f\u00fcr\r\n" + RULE + " HEADER(NO)", charset);

        assertThat(action.queue()).isEqualTo("CLAIMS.OVERFLOW");
        assertThat(action.header()).isFalse();
    }

    @Test
    void sequenceNumbersAreIgnored() throws IOException {
        assertThat(action("%-72s00010000\n%-72s00020000\n".formatted(RULE + " +", "HEADER(NO)"),
                StandardCharsets.UTF_8).header()).isFalse();
    }

    @Test
    void anInvisibleCharacterIsNamedWithItsPlace() {
        assertThatThrownBy(() -> action("WAIT(NO)\nACTION(RETRY)\u200b", StandardCharsets.UTF_8))
                .hasMessageContainingAll("line 2", "column 14 has the invisible character U+200B");
    }

    @Test
    void anOversizeTableIsRefusedWithTheLimit() {
        assertThatThrownBy(() -> action("*\n".repeat(600_000), StandardCharsets.UTF_8))
                .hasMessageContainingAll("dlq.rul", "1 MiB");
    }
}
