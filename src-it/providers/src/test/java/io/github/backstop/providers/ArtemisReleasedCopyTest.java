// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenMessage;
import io.github.backstop.ra.server.TestBean;
import io.netty.buffer.Unpooled;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A message of the queue ORDERS with a duplicate id, a last-value key and no JMSMessageID, and the copy that 0.14.0
 * made when it moved the message. Both files are in Artemis's core format, and must never be edited.
 */
@Tag("slow")
class ArtemisReleasedCopyTest extends ArtemisSite {
    private static final Path FILES = Path.of("src/test/resources/moved-messages/0.14.0");
    private static final String ORDERS = "ORDERS";

    @Test
    void itIsReadAndResentWithWhatWasSetAside() throws Exception {
        put("copy");
        List<String> delivered = new CopyOnWriteArrayList<>();
        ListenerPortMXBean port = deployStopped(ORDERS, (message, transaction) -> delivered.add(
                message.getBody(String.class) + " " + message.getStringProperty("backstop_original_AMQ_DUPL_ID") + " "
                        + message.propertyExists("_AMQ_DUPL_ID")));

        OpenMessage listed = port.browseMessages(BACKOUT, 1).get(0);
        assertThat(listed.getOrigin()).isEqualTo(ORDERS);
        assertThat(port.readMessage(BACKOUT, listed.getMessageId(), 100).getHeaders()).containsAllEntriesOf(Map.of(
                "backstop_messageId", "NO-ID:12-1799130233179", "backstop_original_AMQ_DUPL_ID", "order-4711",
                "backstop_original_AMQ_LVQ_NAME", "price"));

        port.handleMessage("resend", BACKOUT, listed.getMessageId(), "olga");
        port.start();
        await().untilAsserted(() -> assertThat(delivered).containsExactly("an order order-4711 false"));
    }

    @Test
    void aMoveThatTheUpgradeInterruptedMakesNoSecondCopy() throws Exception {
        put("original");
        put("copy");

        deploy(ORDERS, TestBean.forgetfulWithoutTransaction(ORDERS, FAILS), spec -> { });

        awaitDepth(ORDERS, 0);
        assertThat(broker.depth(BACKOUT)).isOne();
    }

    /** No client can do this, because the broker would give the message another number. */
    private void put(String name) throws Exception {
        CoreMessage message = new CoreMessage();
        message.receiveBuffer(Unpooled.wrappedBuffer(Files.readAllBytes(FILES.resolve(name + ".core"))));
        for (long skipped = 0; skipped <= message.getMessageID(); skipped++) {
            broker.server.getStorageManager().generateID(); // or it could use that number again
        }
        broker.server.createQueue(QueueConfiguration.of(message.getAddress()).setRoutingType(RoutingType.ANYCAST));
        broker.server.getPostOffice().route(message, false);
        awaitDepth(message.getAddress(), 1);
    }
}
