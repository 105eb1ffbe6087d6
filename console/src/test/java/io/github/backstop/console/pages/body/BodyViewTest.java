// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.common.log.HexDump;
import io.github.backstop.fleet.queues.MessageContent;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BodyViewTest {

    @Test
    void jsonKeepsItsNumbersEscapesAndDuplicateKeys() {
        assertThat(formatted("{\"a\":1.10,\"a\":[12345678901234567890,\"x\\\",{\"],\"b\":{}}")).isEqualTo("""
                {
                  "a": 1.10,
                  "a": [
                    12345678901234567890,
                    "x\\",{"
                  ],
                  "b": {}
                }""");
    }

    @Test
    void truncatedJsonIsIndentedAndOtherTextIsNot() {
        assertThat(formatted("{\"a\":\"cut he")).isEqualTo("{\n  \"a\": \"cut he");
        assertThat(formatted("[INFO] started")).isEqualTo("[INFO] started");
        assertThat(formatted("[1 2]")).isEqualTo("[1 2]");
    }

    @Test
    void xmlIsIndentedAndItsEntitiesStayAsWritten() {
        assertThat(formatted("<!DOCTYPE a [<!ENTITY e 'x'>]><a k='>'><b>&e;</b><c/><d><![CDATA[<x>]]></d><e> </e></a>"))
                .endsWith("""
                        <a k='>'>
                          <b>&e;</b>
                          <c/>
                          <d><![CDATA[<x>]]></d>
                          <e> </e>
                        </a>""");
    }

    @Test
    void formattingChangesOnlyWhiteSpace() {
        Random random = new Random(1);
        String alphabet = "{}[]<>/!-?\"'\\:, a1\n";
        for (int i = 0; i < 20_000; i++) {
            String body = "[<".charAt(i % 2) + random.ints(random.nextInt(16), 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1)).collect(Collectors.joining());
            assertThat(formatted(body)).isEqualToIgnoringWhitespace(body);
        }
    }

    @Test
    void deepAndLongDocumentsGrowLinearly() {
        for (String body : List.of("[".repeat(60_000), "<a>".repeat(20_000), "[\"" + "\\n".repeat(30_000),
                "<a" + " ''".repeat(20_000))) {
            assertThat(formatted(body).length()).isBetween(body.length(), 40 * body.length());
        }
    }

    @Test
    void binaryIsHexBesideTextInTheChosenCodePage() {
        byte[] ebcdic = "ORD\0".getBytes(Charset.forName("IBM500"));
        assertThat(text(BodyView.of(ebcdic, true, "", ""))).matches("00000000  d6 d9 c4 00 +\\.{4}");
        assertThat(text(BodyView.of(ebcdic, true, "IBM500", "hex"))).matches("00000000  d6 d9 c4 00 +ORD\\.");
        assertThatThrownBy(() -> BodyView.of(ebcdic, true, "a b", "")).hasMessage("Unknown code page a b.");
    }

    @Test
    void aCharacterMaySpanTwoRowsOfHex() {
        assertThat(HexDump.of("123456789012345注".getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8))
                .endsWith("注").doesNotContain(".");
    }

    @Test
    void onlyTextThatSurvivesATextAreaCanBeEdited() {
        assertThat(editable("a\r\nb", 0)).contains(new EditableText("a\r\nb", true));
        assertThat(editable("a\nb", 0)).contains(new EditableText("a\nb", false));
        assertThat(editable("start", 1)).isEmpty();
        assertThat(List.of("a\r\nb\n", "a\rb", "a\0", "ÿ")).allMatch(body -> editable(body, 0).isEmpty());
    }

    @Test
    void aPreviewLeavesOutTheCharacterThatItCut() {
        byte[] start = Arrays.copyOf("订单".getBytes(StandardCharsets.UTF_8), 5);

        assertThat(text(BodyView.of(start, false, "UTF-8", ""))).isEqualTo("订");
    }

    private static Optional<EditableText> editable(String bytes, int unread) {
        return EditableText.of(new MessageContent("", List.of(), "MQSTR", true, 1208, "UTF-8", bytes.length() + unread,
                ByteBuffer.wrap(bytes.getBytes(StandardCharsets.ISO_8859_1))));
    }

    private static String formatted(String body) {
        return text(BodyView.of(body.getBytes(StandardCharsets.UTF_8), true, "UTF-8", ""));
    }

    private static String text(BodyView view) {
        return view.tokens().stream().map(Token::text).collect(Collectors.joining());
    }
}
