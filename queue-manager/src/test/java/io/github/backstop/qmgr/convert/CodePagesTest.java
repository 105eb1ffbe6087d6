// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.convert;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.headers.CCSID;
import io.github.backstop.formats.DataRepresentation;
import io.github.backstop.formats.FormatException;
import io.github.backstop.formats.MessageDescriptor;
import java.io.UnsupportedEncodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the table of mq-formats, which cannot depend on IBM's client, with the client's own. */
class CodePagesTest {
    private static final int LARGEST_CCSID = 65_535;

    @Test
    @Tag("slow")
    void eachCcsidThatTheClientReadsHasItsCharset() {
        Map<Integer, Charset> expected = new TreeMap<>();
        Map<Integer, Charset> found = new TreeMap<>();
        for (int ccsid = 1; ccsid <= LARGEST_CCSID; ccsid++) {
            Optional<Charset> clients = ofClient(ccsid);
            if (clients.isPresent()) {
                expected.put(ccsid, clients.get());
                found.put(ccsid, ofBackstop(ccsid).orElse(null));
            }
        }
        // The client's UTF-16 has no byte order. It takes that from the encoding, as Backstop does.
        expected.replace(1200, StandardCharsets.UTF_16, StandardCharsets.UTF_16BE);

        assertThat(expected).hasSizeGreaterThan(200);
        assertThat(found).containsExactlyInAnyOrderEntriesOf(expected);
    }

    @ParameterizedTest
    @CsvSource({"943, 273, 5c7e, \\~", "1392, 273, b6a9b5a5, 订单", "1200, 546, 4100, A", "1201, 546, 0041, A",
        "1202, 273, 4100, A"})
    void theQueueManagerConvertsAsTheClientReads(int ccsid, int encoding, String bytes, String text) {
        MessageDescriptor message =
                MessageDescriptor.builder().format("MQSTR").encoding(encoding).codedCharSetId(ccsid).build();

        assertThat(Conversion.of(message, HexFormat.of().parseHex(bytes), new DataRepresentation(273, 1208), 100)
                .data()).asString(StandardCharsets.UTF_8).isEqualTo(text);
    }

    private static Optional<Charset> ofClient(int ccsid) {
        try {
            return Optional.of(Charset.forName(CCSID.getCodepage(ccsid)));
        } catch (UnsupportedEncodingException | IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }

    private static Optional<Charset> ofBackstop(int ccsid) {
        try {
            return Optional.of(new DataRepresentation(DataRepresentation.BIG_ENDIAN, ccsid).charset());
        } catch (FormatException unknown) {
            return Optional.empty();
        }
    }
}
