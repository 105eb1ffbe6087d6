// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.json.stream.JsonParsingException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.SAXParserFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xml.sax.InputSource;
import org.xml.sax.helpers.DefaultHandler;

class BrokenBodyTest {

    private static final String XML = "<?xml version=\"1.0\"?>\n<s:order xmlns:s=\"urn:shop\" id=\"7\">"
            + "<name>\u5c71\u7530 &amp; S\u00f6hne</name><!-- note --><![CDATA[<b>]]></s:order>";
    private static final String JSON = "[{\"name\":\"5\\\" disk }]\",\"path\":\"C:\\\\\",\"lines\":[{\"n\":2}]}]";
    private static final String PAGE = "<html><body><h1>502 Bad Gateway</h1><hr>nginx</body></html>";
    private static final Throwable JSON_ERROR = new IllegalStateException(new JsonParsingException());

    private static Throwable parsing(String xml) {
        return new IllegalStateException(catchThrowable(() -> SAXParserFactory.newDefaultNSInstance().newSAXParser()
                .parse(new InputSource(new StringReader(xml)), new DefaultHandler())));
    }

    @Test
    void xmlIsBrokenWhereverItIsCutOff() {
        for (int length = XML.indexOf("<s:") + 2; length <= XML.length(); length++) {
            String body = XML.substring(0, length);
            assertThat(BrokenBody.explains(parsing(body), () -> body)).as(body).isEqualTo(length < XML.length());
        }
    }

    @Test
    void soIsJson() {
        for (int length = JSON.indexOf('"') + 1; length <= JSON.length(); length++) {
            String body = JSON.substring(0, length);
            assertThat(BrokenBody.explains(JSON_ERROR, () -> body)).as(body).isEqualTo(length < JSON.length());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"<a>A & B</a>", "<a><id>1</ID></a>"})
    void otherFaultsOfXmlCountIfTheBeanReportsTheSame(String body) {
        assertThat(BrokenBody.explains(parsing(body), () -> body)).isTrue();
        assertThat(BrokenBody.explains(parsing(PAGE), () -> body)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {XML, JSON, PAGE, "", "A-4711;2", "{1:F01BANKBEBBAXXX}{2:I103", "<a>1</a><a>2</a>",
        "{\"id\":'A', /* x */ \"qty\":2,}"})
    void aServicesBrokenAnswerDoesNotBreakTheMessage(String body) {
        for (Throwable thrown : new Throwable[] {parsing(PAGE), parsing("<a>"), JSON_ERROR}) {
            assertThat(BrokenBody.explains(thrown, () -> body)).isFalse();
        }
    }

    @Test
    void theJdksLimitsAreNoFaultOfTheMessage() {
        String longName = "<" + "a".repeat(5000) + "/>";
        Throwable thrown = parsing(longName);

        assertThat(thrown).hasMessageContaining("JAXP");
        assertThat(BrokenBody.explains(thrown, () -> longName)).isFalse();
    }

    @Test
    void aBodyWithADoctypeIsNotParsed(@TempDir Path directory) throws IOException {
        Path entity = Files.writeString(directory.resolve("entity.xml"), "A & B");
        String body = "<!DOCTYPE a [<!ENTITY e SYSTEM '" + entity.toUri() + "'>]><a>&e;</a>";
        Throwable thrown = parsing(body);

        assertThat(thrown).as("the fault is in the file").hasMessageContaining("'&'");
        assertThat(BrokenBody.explains(thrown, () -> body)).isFalse();
    }

    @Test
    void theBodyIsReadOnlyAfterAnErrorOfAParser() {
        assertThat(BrokenBody.explains(new NumberFormatException(), () -> {
            throw new AssertionError("read");
        })).isFalse();
    }
}
