// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.log.SafeText;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrivacyTest {
    private static final String CARD = "4111111111111111";
    private static final String RULES = """
            # what the auditors asked for
            mask card-numbers
            mask email-addresses
            mask field pin, größe
            mask pattern AT\\d\\d(?<hide>\\d{8})
            """;

    @TempDir
    private Path directory;

    @AfterEach
    void forgetTheFile() {
        System.clearProperty(Privacy.PROPERTY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            card 4111111111111111.             | card ****************.
            7 4111 1111 1111 1111 12/30        | 7 ******************* 12/30
            amex 3782-822463-10005             | amex *****************
            order 4111111111111112             | order 4111111111111112
            to jo.x+y@example.com, now         | to ******************, now
            {"PIN": "12\\"34", "spin": 5}      | {"PIN": "******", "spin": 5}
            {"pin":1234}                       | {"pin":****}
            {"pin":[1,2]}                      | {"pin":[***]}
            {"pin":"12                         | {"pin":"**
            "{\\"pin\\":\\"12\\"}"             | "{\\"pin\\":\\"***"}"
            <a:pin t="x">12</a:pin><b>3</b>    | <a:pin t="x">**</a:pin><b>3</b>
            <pin><![CDATA[12]]></pin>          | <pin>**************</pin>
            <c pin='12' größe="9"/>            | <c pin='**' größe="*"/>
            Card[pin=12, n=3]                  | Card[pin=**, n=3]
            AT6119043002                       | AT61********
            校验失败，pin：张三                | 校验失败，pin：**
            card ４１１１１１１１１１１１１１１１.  | card ****************.
            ٤١١١ ١١١١ ١١١١ ١١١١ 12             | ******************* 12
            ４１１１－１１１１－１１１１－１１１１ | *******************
            ４１１１１１１１１１１１１１１２       | ４１１１１１１１１１１１１１１２
            {"gr\\u00f6\\u00DFe":"12","n":3}     | {"gr\\u00f6\\u00DFe":"**","n":3}
            {"gr\\u00f6ße":"1\\u00222","n":3}    | {"gr\\u00f6ße":"********","n":3}
            {"gr\\u00f6\\u00dfer":"12"}          | {"gr\\u00f6\\u00dfer":"12"}
            "jo\\u0040example.com"              | "*******************"
            pin＝12                            | pin＝**
            <elt name="Pin" dt='i4'>12</elt>1  | <elt name="Pin" dt='i4'>**</elt>1
            <elt name="größe">a&amp;b</elt>    | <elt name="größe">*******</elt>
            <elt name="pin"/><elt>1</elt>      | <elt name="pin"/><elt>1</elt>
            <elt name="spin">12</elt>          | <elt name="spin">12</elt>
            <elt name="pin">12                 | <elt name="pin">**
            &#x1f600;&lt;pin&gt;1&lt;/pin&gt;  | &#x1f600;&lt;pin&gt;*&lt;/pin&gt;
            {&quot;pin&quot;:12}               | {&quot;pin&quot;:**}
            """)
    void masksWhatARuleNamesAndNothingElse(String text, String shown) throws IOException {
        Privacy privacy = rules(RULES);

        assertThat(privacy.text(text)).isEqualTo(shown);
        assertThat(privacy.text(shown)).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Soll & Haben              | Soll & Haben
            LP.A , Soll & Haben, LP.B | Soll & Haben
            Soll & H*                 | Soll & Haben
            LP.A LP.B                 | LP.B
            订单，工资                | 工资
            Ordres d'achat            | Ordres d'achat
            """)
    void hidesAPortWhateverItsNameContains(String names, String port) throws IOException {
        Privacy privacy = rules("hide port " + names);

        assertThat(privacy.problem()).isEmpty();
        assertThat(privacy.hides(port)).isTrue();
        assertThat(privacy.hides("Soll und Haben")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"date of birth", "नाम"})
    void masksAnEntryWhateverItsNameContains(String name) throws IOException {
        String entry = "<elt name=\"" + name + "\">";

        assertThat(rules("mask field pin, " + name).text(entry + "1984</elt>")).isEqualTo(entry + "****</elt>");
    }

    @Test
    void leavesIdsAndTechnicalPropertiesAlone() throws IOException {
        Privacy privacy = rules("mask pattern \\d+\nmask field pin");
        String id = "ID:" + "12".repeat(24);

        assertThat(privacy.text(id + " has 3")).isEqualTo(id + " has *");
        assertThat(privacy.property("jms.Dst", "queue:///Q1")).isEqualTo("queue:///Q1");
        assertThat(privacy.property("usr.backstop_failures", "3")).isEqualTo("3");
        assertThat(privacy.property("usr.backstop_message", "no 3")).isEqualTo("no *");
        assertThat(privacy.property("usr.Pin", "abc")).isEqualTo("***");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1", "IBM037", "IBM500", "UTF-16BE", "UTF-16LE"})
    void masksABodyWhateverCodePageItDeclares(String name) throws IOException {
        Charset charset = Charset.forName(name);
        byte[] body = ("é " + CARD + " z").getBytes(charset);

        assertThat(rules(RULES).body(body, UTF_8)).hasSameSizeAs(body).asString(charset)
                .endsWith(" **************** z");
    }

    @Test
    void asciiTextIsNoAddressInEbcdic() throws IOException {
        Privacy privacy = rules("mask email-addresses");
        byte[] record = "ORDER|SKU-4711|DE".getBytes(UTF_8);

        assertThat(privacy.body(record, UTF_8)).isEqualTo(record);
        assertThat(privacy.text("j\u00fc@\u00f6l.de \u5f20@\u4f8b.\u4e2d\u56fd")).isEqualTo("******** ******");
    }

    @Test
    void aPortsNameMayHaveAnIdeographicComma() throws IOException {
        assertThat(rules("hide port \u6ce8\u6587\u3001\u8acb\u6c42").hides("\u6ce8\u6587\u3001\u8acb\u6c42")).isTrue();
    }

    @Test
    void masksExceptionsBeforeTheyAreLogged() throws IOException {
        rules(RULES);
        Exception thrown = new IllegalStateException("x".repeat(1008) + " " + CARD, new IOException(CARD));
        StringWriter log = new StringWriter();
        SafeText.trace(thrown).printStackTrace(new PrintWriter(log));

        assertThat(log.toString() + Privacy.ofThisServer().exceptionsIn(new Object[] {thrown})[0])
                .contains("java.io.IOException: ****").doesNotContain("41111111");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAFileFromWindows(String encoding) throws IOException {
        Path file = Files.write(directory.resolve("rules"),
                ("\ufeff" + RULES.replace("\n", " \r\n")).getBytes(encoding));

        assertThat(Privacy.read(file.toString()).text("größe=9, a=b")).isEqualTo("größe=*, a=b");
    }

    @ParameterizedTest
    @CsvSource({"mask cards, line 1: expected", "mask pattern (, line 1: Unclosed group", "mask field, line 1",
        "mask field pin # secret, is not the name", "limit viewers now, line 1", "'', no rule"})
    void anInvalidFileHidesEverythingAndSaysWhy(String line, String why) throws IOException {
        Privacy privacy = rules(line);

        assertThat(privacy.problem()).contains("BSTP2300E", why);
        assertThat(privacy.text("abc")).isEqualTo("***");
        assertThat(privacy.limitsViewers()).isTrue();
        assertThat(privacy.allowsOriginals()).isFalse();
    }

    @Test
    void soDoesAnOversizeOne() throws IOException {
        Privacy privacy = rules("mask card-numbers" + "\n".repeat(1024 * 1024));

        assertThat(privacy.problem()).contains("BSTP2300E", "1 MiB");
        assertThat(privacy.text("abc")).isEqualTo("***");
    }

    @Test
    void soDoesOneThatBothLimitsViewersAndAllowsThemTheTexts() throws IOException {
        Privacy privacy = rules("limit viewers\nallow texts-for-viewers");

        assertThat(privacy.problem()).contains("Remove one");
        assertThat(privacy.limitsViewers()).isTrue();
    }

    @Test
    void soDoesAMissingOne() {
        assertThat(Privacy.read(directory.resolve("missing").toString()).text("abc")).isEqualTo("***");
    }

    @Test
    void aPatternThatOverflowsTheStackHidesTheWholeText() throws IOException {
        assertThat(rules("mask pattern (?:a|bc)*d").text("abc".repeat(500_000))).doesNotContain("a");
    }

    @ParameterizedTest
    @CsvSource({"limit viewers, true", "mask card-numbers, true", "allow texts-for-viewers, false"})
    void onlyItsOwnRuleGivesViewersTheTexts(String rule, boolean limited) throws IOException {
        assertThat(Privacy.ofThisServer().limitsViewers()).as("without a file").isTrue();

        Privacy privacy = rules(rule);

        assertThat(privacy.problem()).isEmpty();
        assertThat(privacy.limitsViewers()).isEqualTo(limited);
    }

    @Test
    void aFieldCalledNameLeavesTheKeysOfAMap() throws IOException {
        assertThat(rules("mask field name")
                .text("<elt name=\"sum\" dt='r8'>5.0</elt><elt name=\"name\">Ana</elt><buyer name=\"Ana\"/>"))
                .isEqualTo("<elt name=\"sum\" dt='r8'>5.0</elt><elt name=\"name\">***</elt><buyer name=\"***\"/>");
    }

    @Test
    void aCardNumberIsMaskedInTheDigitsOfEveryScriptAlsoIfTheyAreEscaped() throws IOException {
        Privacy privacy = rules("mask card-numbers");
        int[] zeros = IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
                .filter(character -> Character.isDigit(character) && Character.digit(character, 10) == 0).toArray();

        assertThat(zeros).hasSizeGreaterThan(50);
        for (int zero : zeros) {
            String card = CARD.chars().mapToObj(digit -> Character.toString(zero + digit - '0'))
                    .collect(Collectors.joining());
            String inJson = card.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining());
            for (String written : List.of(card, inJson)) {
                assertThat(privacy.text("(" + written + ")")).isEqualTo("(" + "*".repeat(written.length()) + ")");
            }
        }
    }

    private Privacy rules(String text) throws IOException {
        System.setProperty(Privacy.PROPERTY, Files.writeString(directory.resolve("rules"), text).toString());
        return Privacy.ofThisServer();
    }
}
