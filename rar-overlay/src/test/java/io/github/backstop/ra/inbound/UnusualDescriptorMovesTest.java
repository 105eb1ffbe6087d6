// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages that a plain put of the rewritten message would fail on. */
@Tag("client")
@Tag("slow")
class UnusualDescriptorMovesTest extends MoverFixture {

    private void deliver(String engine, Original... poison) throws Exception {
        put("Q1", poison);
        site.send("good");
        ListenerPortMXBean port = site.start("odd", bean, spec -> {
            spec.setEngine(engine);
            spec.setBackoutThreshold("2");
            spec.setMaximumRetries("5");
        });
        await().until(() -> port.getMoved() == poison.length && port.getCommitted() == 1);
        assertThat(port.getState()).isEqualTo("STARTED");
    }

    @Test
    void aMessageThatAllowsSegmentationReachesTheBackoutQueue() throws Exception {
        deliver("AUTO", Original.text("bad one").inGroup(1, CMQC.MQMF_SEGMENTATION_ALLOWED).notPersistent(),
                Original.text("bad two").inGroup(1, CMQC.MQMF_SEGMENTATION_ALLOWED));

        assertThat(site.bodies("BOQ")).containsExactly("bad one", "bad two");
        assertThat(on("BOQ")).allMatch(message -> message.descriptor().messageFlags() == 0);
    }

    @ParameterizedTest
    @CsvSource({"AUTO, BOQ", "BACKSTOP, BOQ", "AUTO, DLQ"})
    void segmentsAreMovedAndResentUnchanged(String engine, String queue) throws Exception {
        if (queue.equals("DLQ")) {
            site.queueManager().mqsc("ALTER QLOCAL(BOQ) PUT(DISABLED)");
        }
        deliver(engine, Original.text("bad one,").inGroup(1, CMQC.MQMF_SEGMENT),
                Original.text("bad two").inGroup(1, CMQC.MQMF_LAST_SEGMENT).with(message -> message.offset = 8));

        ListenerPortMXBean port = Ports.port("odd");
        port.stop();
        Ports.awaitState("odd", "STOPPED");
        String place = queue.equals("DLQ") ? "DEAD_LETTER" : "BACKOUT";
        port.browseMessages(place, 10).forEach(moved -> port.resendMessage(place, moved.getMessageId(), "Q1", ""));
        assertThat(on("Q1")).extracting(message -> message.descriptor().offset() + " "
                + message.descriptor().messageFlags() + " "
                + new String(message.data(), StandardCharsets.ISO_8859_1))
                .containsExactly("0 2 bad one,", "8 6 bad two");
    }

    @ParameterizedTest
    @CsvSource({"IBM", "BACKSTOP"})
    void segmentsAreMovedAtTheQueuesThreshold(String engine) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(2)");
        put("Q1", Original.text("bad one,").inGroup(1, CMQC.MQMF_SEGMENT),
                Original.text("bad two").inGroup(1, CMQC.MQMF_LAST_SEGMENT).with(message -> message.offset = 8));
        site.send("good");

        ListenerPortMXBean port = site.start("odd", bean, spec -> {
            spec.setEngine(engine);
            spec.setMaximumRetries("5");
        });

        await().until(() -> site.depth("Q1") == 0 && port.getCommitted() == 1);
        assertThat(site.bodies("BOQ")).containsExactly("bad one,", "bad two");
        assertThat(port.getState()).isEqualTo("STARTED");
    }

    @Test
    void aPutThatSucceedsWithAWarningIsCommitted() throws Exception {
        assertThatThrownBy(() -> put("Q1", Original.text("bad").with(message -> message.priority = 12)))
                .hasMessageContaining("2049");
        ListenerPortMXBean port = site.start("odd", bean, spec -> {
            spec.setBackoutThreshold("1");
            spec.setMaximumRetries("-1");
        });

        await().until(() -> port.getMoved() == 1);

        assertThat(on("BOQ")).singleElement().matches(message -> message.descriptor().priority() == 12);
        assertThat(port.getState()).isEqualTo("STARTED");
    }
}
