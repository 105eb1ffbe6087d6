// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestBean;
import jakarta.jms.BytesMessage;
import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import javax.xml.parsers.SAXParserFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.helpers.DefaultHandler;

/** An ordered port examines a BytesMessage that its bean has read to the end. */
@Tag("client")
class BrokenBytesTest extends IbmSite {

    private final TestBean parsing = TestBean.transacted("parsing", (message, transaction) -> {
        BytesMessage bytes = (BytesMessage) message;
        byte[] body = new byte[(int) bytes.getBodyLength()];
        bytes.readBytes(body);
        try {
            SAXParserFactory.newDefaultInstance().newSAXParser()
                    .parse(new ByteArrayInputStream(body), new DefaultHandler());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    });

    BrokenBytesTest() {
        queues("");
    }

    private ListenerPortMXBean deliverCutOff(String start, String encoding, boolean wrapped) throws Exception {
        site.sendBytes("", (start + "<order><name>M\u00fcller</na").getBytes(Charset.forName(encoding)));
        return site.activate(PORT, parsing, spec -> {
            if (wrapped) {
                behind("habit=EAGER").accept(spec);
            }
            spec.setProfile("production");
            spec.setRedeliveryDelay("10");
        });
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, true"})
    void utf8LeavesAtItsThirdFailureAndTheHistorySaysWhy(boolean byteOrderMark, boolean wrapped) throws Exception {
        ListenerPortMXBean port = deliverCutOff(byteOrderMark ? "\uFEFF" : "", "UTF-8", wrapped);

        await().untilAsserted(() -> assertThat(port.getHistory())
                .anyMatch(entry -> entry.getText().contains("BOQ, as its body is not well-formed")));
        assertThat(port.getRolledBack()).isEqualTo(3);
    }

    @Test
    void anotherEncodingWaits() throws Exception {
        String encoding = "ISO-8859-1";
        ListenerPortMXBean port = deliverCutOff("<?xml version='1.0' encoding='" + encoding + "'?>", encoding, false);

        await().until(() -> port.getRolledBack() > 3);
        assertThat(site.depth("BOQ")).isZero();
    }
}
