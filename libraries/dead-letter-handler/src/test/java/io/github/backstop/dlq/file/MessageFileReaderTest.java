// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.MQMessage;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.formats.text.TextFormat;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MessageFileReaderTest {

    private static MessageFileReader reader(String text) {
        return new MessageFileReader(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "saved.txt", 1);
    }

    private static String body(MessageFileReader reader) throws Exception {
        return new String(MessageCopies.data(reader.next().orElseThrow()), StandardCharsets.UTF_8);
    }

    private static String written(MessageFileFormat format, MQMessage descriptor, int length) {
        StringBuilder text = new StringBuilder();
        format.write(descriptor, new byte[length], text::append);
        return text.toString();
    }

    @Test
    void readsEveryKindOfDmpmqmsgLine() throws Exception {
        MessageFileReader reader = reader("""
                * comment
                A CCS 1208
                A RTQ
                X 613c   <a<>
                S "say ~"~~~" "
                T  K\u00f6ln
                T
                N
                X
                N
                S plain
                """);

        assertThat(body(reader)).isEqualTo("a<say \"~\"  K\u00f6ln\n\n");
        assertThat(body(reader)).isEmpty();
        assertThat(body(reader)).isEqualTo("plain");
        assertThat(reader.next()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"A PRI high|X 00, line 1: invalid PRI", "A ZZZ 1|X 00, line 1: invalid ZZZ: unknown field",
        "A FMT MUCHTOOLONG, line 1: invalid FMT: longer than 8", "A PTD 20261340, line 1: invalid PTD",
        "A PER 1, a data line", "A PER 1|A PER 0|X 00, line 2: a new attribute", "N|X 0, line 2: invalid data",
        "N|X 00|0102, line 3: a line that starts with", "N|S \"a, line 2: invalid data", "N|S \"a~\", line 2: invalid",
        "N|S \"a\"b\", line 2: invalid data", "N|T \u00f6, line 2: invalid data: non-ASCII",
        "MQMESSAGE 1|Data=!, line 2: invalid Data", "MQMESSAGE 1|Report=0, END is expected",
        "MQMESSAGE 1|Report=0|Report=1, line 3: Report is given twice"})
    void aDamagedMessageIsRefusedWithItsLine(String text, String error) {
        assertThatThrownBy(reader(text.replace('|', '\n'))::next).hasMessageContainingAll("saved.txt", error);
    }

    @Test
    void aMissingFieldIsNamed() {
        String text = written(MessageFileFormat.BACKSTOP, new MQMessage(), 0).replace("Data=\nEND", "END");

        assertThatThrownBy(reader(text)::next).hasMessage("saved.txt, line 27: the message has no field Data");
    }

    @ParameterizedTest
    @EnumSource(MessageFileFormat.class)
    void theLimitAppliesToEachMessageNotToTheFile(MessageFileFormat format) throws Exception {
        MessageFileReader reader = reader(written(format, new MQMessage(), TextFormat.MIB).repeat(2)
                + written(format, new MQMessage(), TextFormat.MIB + 1));

        assertThat(body(reader).length() + body(reader).length()).isEqualTo(2 * TextFormat.MIB);
        assertThatThrownBy(reader::next).hasMessageContainingAll("saved.txt, line", "larger than 1 MiB");
    }

    @Test
    void anEndlessLineIsRefused() {
        assertThatThrownBy(reader("x".repeat(3 * TextFormat.MIB))::next).hasMessageContainingAll("saved.txt", "2 MiB");
    }

    @ParameterizedTest
    @EnumSource(MessageFileFormat.class)
    void aLineBreakInAFieldStartsNoLine(MessageFileFormat format) throws Exception {
        MQMessage descriptor = new MQMessage();
        descriptor.putApplicationName = "a\nX 41\nN";
        MessageFileReader reader = reader(written(format, descriptor, 0));

        assertThat(body(reader)).isEmpty();
        assertThat(reader.next()).isEmpty();
    }
}
