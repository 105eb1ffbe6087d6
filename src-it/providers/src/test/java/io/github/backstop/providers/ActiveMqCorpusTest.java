// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenMessage;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.requeue.jms.JmsTraits;
import jakarta.jms.DeliveryMode;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import org.apache.activemq.ActiveMQSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("providers")
class ActiveMqCorpusTest extends CorpusContract {
    @Override
    Broker startBroker(Path directory) throws Exception {
        return new ActiveMq(directory);
    }

    @Test
    void everyMessageHasAnIdOfItsOwnWhateverItsSenderWants() throws Exception {
        List<Sample> samples = Samples.of(broker);
        send(BACKOUT, samples);
        awaitDepth(BACKOUT, samples.size());

        assertThat(deployStopped("ORDERS", FAILS).browseMessages("BACKOUT", 1000)).map(OpenMessage::getMessageId)
                .hasSameSizeAs(samples).doesNotHaveDuplicates().noneMatch(id -> id.startsWith(JmsTraits.NO_ID));
    }

    @Test
    void aMessageThatCannotBeCopiedWholeStaysEvenIfItIsNotPersistent() throws Exception {
        URL scan = Path.of("scan.pdf").toUri().toURL();
        Sample.jms("blob", "", (session, producer) -> {
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            return ((ActiveMQSession) session).createBlobMessage(scan);
        }).sendTo(broker, "SCANS");
        ListenerPortMXBean port = deploy("SCANS", TestBean.forgetful("SCANS", FAILS), spec -> { });

        await().until(port::getStoppedBy, "CONSUMER_FAILED"::equals);
        assertThat(port.getReason()).contains("a copy would lack its body");
        String id = await().until(() -> port.browseMessages("INPUT", 1), found -> !found.isEmpty()).get(0)
                .getMessageId();
        assertThatThrownBy(() -> port.handleMessage("move", "INPUT", id, "olga"))
                .hasMessageContaining("a copy would lack its body");
        assertThat(broker.depth("SCANS")).isOne();
        assertThat(broker.depth(BACKOUT)).isZero();
    }
}
