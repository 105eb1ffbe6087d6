// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.log.SafeText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SafeTextTest {

    private static final String HOSTILE = "a\nSECOND LINE \u001b[31mred \u009b32m Привет 注文 \u202eabc";
    private static final String ESCAPED = "a\\nSECOND LINE \\u001b[31mred \\u009b32m Привет 注文 \\u202eabc";

    @Test
    void controlsBecomeVisibleAndScriptsStay() {
        assertThat(SafeText.line(HOSTILE)).isEqualTo(ESCAPED);
        assertThat(SafeText.line("می\u200cخواهم 😀 C:\\temp")).isEqualTo("می\u200cخواهم 😀 C:\\temp");
        assertThat(SafeText.line(null)).isEqualTo("null");
    }

    @Test
    void noCodePointGetsThroughAndEscapingTwiceChangesNothing() {
        int[] all = IntStream.rangeClosed(0, Character.MAX_CODE_POINT).toArray();
        String safe = SafeText.line(new String(all, 0, all.length));

        assertThat(safe).doesNotContainPattern("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\p{Cf}&&[^\u200c\u200d]]")
                .contains("\\udb40\\udc01").isEqualTo(SafeText.line(safe));
    }

    @Test
    void documentsKeepTheirLayoutAndDumpsTheirWidth() {
        assertThat(SafeText.lines("a\r\n\tb\rc\u001b")).isEqualTo("a\n\tb\\rc\\u001b");
        assertThat(SafeText.dotted("a\n\u009b\u202eя")).isEqualTo("a...я");
    }

    @Test
    void portMessagesAreEscaped() {
        assertThat(PortMessage.ASKED.text("P\n", "start", HOSTILE)).contains("port P\\n: ").endsWith(ESCAPED);
    }

    @Test
    void aStackTraceKeepsItsFramesAndEscapesEveryMessage() {
        Exception outer = new IllegalStateException("plain");
        assertThat(SafeText.trace(outer)).isSameAs(outer);
        outer.initCause(new IOException(HOSTILE, outer));
        outer.addSuppressed(new IOException(HOSTILE));
        StringWriter printed = new StringWriter();

        SafeText.trace(outer).printStackTrace(new PrintWriter(printed));

        assertThat(printed.toString()).contains("IOException: " + ESCAPED, outer.getStackTrace()[0].toString())
                .doesNotContain("\u001b", "\nSECOND");
    }
}
