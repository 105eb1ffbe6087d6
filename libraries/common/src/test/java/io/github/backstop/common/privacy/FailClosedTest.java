// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Formats and slips with which a mask could leave part of a value. */
class FailClosedTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            PAY00002 55555555555544441228000012500EUR       | PAY00002 *****************************EUR
            P000000034012888888881881 EUR                   | P************************ EUR
            P00000003782822463100051228                     | P**************************
            P00004111 1111 1111 11111228                    | P***************************
            card 4111.1111.1111.1111.                       | card *******************.
            card 4111  1111  1111  1111  EUR                | card **********************  EUR
            card 3782 - 822463 - 10005 EUR                  | card ********************* EUR
            card 4111\u00a01111\u20131111/1111 EUR          | card ******************* EUR
            card 6011.0000.0000.0000.001 EUR                | card *********************** EUR
            at 1735300000.009 from 192.168.100.100          | at 1735300000.009 from 192.168.100.100
            P[name=Agatha Numbat, born=17 March 1961, n=7]  | P[name=*************, born=*************, n=7]
            C[name=Lima, Ana (Annie), town=Lyon]            | C[name=*****************, town=Lyon]
            C{name='O'Neill', n=1}                          | C{name='*******', n=1}
            name=Ana Lima town=Lyon                         | name=******** town=Lyon
            a=7&to=bertha%40example.org&name=A+B&n=1        | a=7&to=********************&name=***&n=1
            c%5Bname%5D=Ana+Lima&c%5Bn%5D=1                 | c%5Bname%5D=********&c%5Bn%5D=1
            c[name]=Ana Lima&c[n]=1                         | c[name]=********&c[n]=1
            card=3530+1113+3330+0000&n=1                    | card=*******************&n=1
            q=%7B%22name%22%3A%22J%C3%B6%22%7D              | q=%7B%22name%22%3A%22*******%22%7D
            Key (name)=(Ana Lima) already exists            | Key (name)=(********) already exists
            Key (name, n)=(Ana, 1) already exists           | Key (name, n)=(******) already exists
            {"name":{"a":"}","b":["x"]},"n":1}              | {"name":{*****************},"n":1}
            <name><first>Ana</first></name><n>1</n>         | <name>******************</name><n>1</n>
            name=*** Lima at a.B.c(B.java:1)                | name=******** at a.B.c(B.java:1)
            name=***; start the port                        | name=***; start the port
            at 1735300000001 for order 20261227             | at 1735300000001 for order 20261227
            """)
    void hidesTheWholeValue(String text, String shown) throws IOException {
        Privacy privacy = rules("mask card-numbers\nmask email-addresses\nmask field name, born");

        assertThat(privacy.text(text)).isEqualTo(shown);
        assertThat(privacy.text(shown)).isEqualTo(shown);
        assertThat(privacy.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            pattern DE\\d{6}   # IBAN           ; DE893704       ; ********       ; comment
            pattern "DE\\d{6}"                  ; DE893704       ; ********       ; quotes
            pattern /de\\d{6}/i                 ; DE893704       ; ********       ; slashes
            pattern "DE\\\\d{6}" # from Java    ; DE893704       ; ********       ; backslash
            pattern ^DE\\d{6}$                  ; DE893704       ; ********       ; ends of a whole text
            pattern (DE|AT)\\d{6}               ; DE893704       ; ********       ; whole match
            pattern DE\\d\\d( ?\\d{4}){2}       ; DE89 3704 0044 ; ************** ; whole match
            pattern DE\\d\\d(?<hide> \\d{4}){2} ; DE89 3704 0044 ; ************** ; repeated
            pattern (\\w{2})\\d{6}              ; DE893704       ; ********       ; whole match
            pattern DE(\\d\\d)\\d+              ; DE893704       ; ********       ; whole match
            pattern DE\\d{4}(\\d\\d)?           ; DE893704       ; ********       ; whole match
            pattern AT(\\d+)|DE\\d{3}           ; DE893          ; *****          ; whole match
            pattern (\\d)x\\1                   ; 7x7            ; ***            ; whole match
            field customer.name                 ; {"name":"Ana"} ; {"name":"***"} ; every field called name
            """)
    void aDoubtfulRuleWarnsAndHidesTheWiderReading(String rule, String text, String shown, String warning)
            throws IOException {
        Privacy privacy = rules("# rules\nmask " + rule);

        assertThat(privacy.text("to " + text + " now")).isEqualTo("to " + shown + " now");
        assertThat(privacy.warnings()).anyMatch(line -> line.startsWith("BSTP2301W privacy file, line 2")
                && line.contains(warning));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            DE\\d\\d(\\d{18})            ; DE89370400440532013000 ; DE89******************
            (?i)secret\\s*[:=]\\s*(\\S+) ; Secret: abc            ; Secret: ***
            (?:pin|tan)=(\\d+)           ; tan=123                ; tan=***
            tax="([^"]*)"                ; tax="12 34"            ; tax="*****"
            (\\d{4})-(\\d{4})-\\d{4}     ; 1111-2222-3333         ; ****-****-3333
            """)
    void aGroupThatHasNoOtherPurposeKeepsItsReleasedMeaning(String pattern, String text, String shown)
            throws IOException {
        Privacy privacy = rules("mask pattern " + pattern);

        assertThat(privacy.text(text)).isEqualTo(shown);
        assertThat(privacy.warnings()).isEmpty();
    }

    @Test
    void theManualsRuleForFixedColumnsHidesThemInARecordAndInAnException() throws IOException {
        Privacy privacy = rules(Files.readAllLines(Path.of("../../docs/reference/privacy.md")).stream()
                .filter(line -> line.startsWith("mask pattern CUST")).findFirst().orElseThrow());

        assertThat(privacy.text("CUST000123Numbat, Agatha      012500EUR"))
                .isEqualTo("CUST000123********************012500EUR");
        assertThat(privacy.text("record too short: CUST000123Numb")).isEqualTo("record too short: CUST000123****");
        assertThat(privacy.warnings()).isEmpty();
    }

    @Test
    void aCommentInLatin1DoesNotSpoilTheFile() throws IOException {
        Path file = Files.writeString(directory.resolve("rules"), "# für alle\nmask field pin",
                StandardCharsets.ISO_8859_1);

        assertThat(Privacy.of(file).text("pin=1, n=2")).isEqualTo("pin=*, n=2");
    }

    @ParameterizedTest
    @CsvSource({"windows-1250, Příjmení", "windows-1251, Фамилия", "windows-1252, Straße"})
    void aFileInALegacyCodePageMasksEverything(Charset charset, String field) throws IOException {
        Path file = Files.writeString(directory.resolve("rules"), "mask card-numbers\nmask field " + field, charset);

        assertThat(Privacy.read(file.toString()).text("{\"" + field + "\":\"Novák\"}")).matches("\\*+");
        assertThatIOException().isThrownBy(() -> Privacy.of(file))
                .withMessageStartingWith(file + ", line 2: not valid UTF-8");
    }

    @Test
    void aHiddenPortHidesOnlyItsOwnTexts() throws IOException {
        Privacy privacy = rules("hide port LP.PAYROLL, LP.HR.*");

        assertThat(Stream.of("LP.PAYROLL", "LP.HR.EU", "LP.PAYROLL2").map(port -> privacy.ofPort(port).text("Ana")))
                .containsExactly("***", "***", "Ana");
        assertThat(privacy.ofAnyPort().text("Ana")).isEqualTo("***");
    }

    private Privacy rules(String text) throws IOException {
        return Privacy.of(Files.writeString(directory.resolve("rules"), text));
    }
}
