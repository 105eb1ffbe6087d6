// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.formats.MessageDescriptor;
import io.github.backstop.formats.StructureInput;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.requeue.jms.JmsTraits;
import jakarta.jms.Message;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Hashtable;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A message without JMS headers, as each release moved it from Q1 behind IBM's adapter. Never change its files. */
@ParameterizedClass
@ValueSource(strings = {"2b354823", "29b144cf"})
class ReleasedIbmMoveTest extends IbmSite {
    private final Path files;

    ReleasedIbmMoveTest(String release) {
        files = Path.of("src/test/resources/moved-messages", release);
    }

    @BeforeEach
    void putOnTheBackoutQueue() throws Exception {
        queues("BOTHRESH(0)");
        MessageDescriptor stored =
                MessageDescriptor.read(StructureInput.of(Files.readAllBytes(files.resolve("copy.mqmd"))));
        MQMessage copy = new MQMessage();
        copy.messageId = stored.messageId();
        copy.format = stored.format();
        copy.encoding = stored.encoding();
        copy.characterSet = stored.codedCharSetId();
        copy.write(Files.readAllBytes(files.resolve("copy.data")));
        MQQueueManager manager = new MQQueueManager("", new Hashtable<>(Map.of(CMQC.HOST_NAME_PROPERTY, "127.0.0.1",
                CMQC.PORT_PROPERTY, site.queueManager().port(), CMQC.CHANNEL_PROPERTY, "SYSTEM.DEF.SVRCONN")));
        try {
            manager.put("BOQ", copy);
        } finally {
            manager.disconnect();
        }
    }

    @Test
    void itsPortListsItsOriginAndResendsIt() throws Exception {
        ListenerPortMXBean port = start("EAGER", spec -> { });

        assertThat(port.browseMessages("backout", 1).get(0).getOrigin()).isEqualTo("Q1");
        port.handleMessage("resend", "backout", port.browseMessages("backout", 1).get(0).getMessageId(), "olga");

        assertProcessedOnce("order 7");
    }

    @Test
    void itsLabelsAreNoPartOfItsIdentity() throws Exception {
        Message copy = site.receive("BOQ");

        assertThat(copy.getIntProperty("backstop_reason")).isEqualTo(2362);
        assertThat(JmsTraits.of(copy).keySet()).contains(JmsTraits.TEXT).noneMatch(name -> name.contains("backstop"));
    }
}
