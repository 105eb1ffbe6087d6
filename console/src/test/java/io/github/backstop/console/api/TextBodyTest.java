// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.fleet.queues.MessageContent;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextBodyTest {

    private static MessageContent message(boolean text, String charset, String body) {
        byte[] bytes = body.getBytes(Charset.forName(charset));
        return new MessageContent("m1", List.of(), "", text, 819, charset, bytes.length, ByteBuffer.wrap(bytes));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            UTF-8,  Müller,   MARKMöller, Möller
            IBM500, Müller,   MARKMöller, Möller
            UTF-8,  MARKMüller, MARKMöller, MARKMöller
            UTF-8,  MARKMüller, Möller,   Möller
            """)
    void onlyAMarkThatTheEditorAddedIsDropped(String charset, String original, String uploaded, String sent) {
        MessageContent message = message(true, charset, original.replace("MARK", "\ufeff"));

        assertThat(TextBody.toStored(uploaded.replace("MARK", "\ufeff"), bytes -> message, false))
                .isEqualTo(sent.replace("MARK", "\ufeff").getBytes(Charset.forName(charset)));
    }

    @Test
    void theBytesOfAMessageThatIsNoTextChangeOnlyOnRequest() {
        MessageContent message = message(false, "ISO-8859-1", "Müller");

        assertThatThrownBy(() -> TextBody.toStored("Möller", bytes -> message, false))
                .isInstanceOfSatisfying(InvalidRequestException.class,
                        refusal -> assertThat(refusal.wording().command()).contains("--binary"));
        assertThat(TextBody.toStored("Meier", bytes -> message, false)).asString(StandardCharsets.UTF_8)
                .isEqualTo("Meier");
        assertThat(TextBody.toStored("Möller", bytes -> message, true)).asString(StandardCharsets.ISO_8859_1)
                .isEqualTo("Möller");
    }

    @Test
    void aRefusalNamesItsCause() {
        assertThatThrownBy(() -> TextBody.toStored("5 €", bytes -> message(true, "ISO-8859-1", "5"), false))
                .hasMessageContaining("€ (U+20AC)");
        assertThatThrownBy(() -> TextBody.toUtf8(new byte[] {(byte) 0xFF}, message(true, "US-ASCII", "")))
                .hasMessageContaining("not valid text");
    }
}
