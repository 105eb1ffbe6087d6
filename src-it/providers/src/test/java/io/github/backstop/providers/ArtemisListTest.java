// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.management.ContentFilter;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.ScannedMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.activemq.artemis.core.server.ServerConsumer;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerMessagePlugin;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a list or a search of the backout queue costs. */
@Tag("providers")
class ArtemisListTest extends ArtemisSite {
    private void fill(int count, int size) throws JMSException {
        fill(BACKOUT, count, size);
    }

    private void fill(String queue, int count, int size) throws JMSException {
        try (Connection connection = broker.factory().createConnection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            for (int i = 0; i < count; i++) {
                producer.send(session.createTextMessage("order-" + i + ";" + "x".repeat(size)));
            }
        }
    }

    @Test
    void moreMessagesThanFitIntoTheHeapAreListedAndSearched() throws Exception {
        assertThat(Runtime.getRuntime().maxMemory()).isLessThanOrEqualTo(256L << 20);
        fill(200, 1 << 20);

        assertThat(deployStopped("ORDERS", FAILS).browseMessages("BACKOUT", 1000)).hasSize(200);
        assertThat(search("ORDERS", "order-199;")).hasSize(1);
    }

    @Test
    void theInputQueueIsSearchedInTheSameWayAndKeepsItsMessages() throws Exception {
        fill("ORDERS", 30, 10);
        deployStopped("ORDERS", FAILS);

        for (int search = 0; search < 2; search++) {
            assertThat(scan("ORDERS", "ORDERS", new ContentFilter("", "", "order-29;", true))).hasSize(30)
                    .filteredOn(ScannedMessage::matches).hasSize(1);
        }
    }

    @Test
    void aSearchIsOnePass() throws Exception {
        fill(1000, 2000);
        deployStopped("ORDERS", FAILS);

        assertThat(search("ORDERS", "order-999;")).hasSize(1);
        assertThat(broker.browsers).hasValue(1);
    }

    /** A job reads each of its messages, in the order of the queue. */
    @Test
    void theLookForAMessageWithoutAnIdEndsWhereItIsFound() throws Exception {
        send(BACKOUT, List.of(Sample.withoutId("first")));
        fill(200, 40_000);
        ListenerPortMXBean port = deployStopped("ORDERS", FAILS);
        String name = port.browseMessages("BACKOUT", 1).get(0).getMessageId();
        AtomicInteger sent = new AtomicInteger();
        broker.server.registerBrokerPlugin(new ActiveMQServerMessagePlugin() {
            @Override
            public void afterDeliver(ServerConsumer consumer, MessageReference reference) {
                sent.incrementAndGet();
            }
        });

        assertThat(port.readMessage("BACKOUT", name, 100).getHeaders()).containsEntry(Sample.LABEL, "first");
        assertThat(sent).as("what the client prefetches").hasValueBetween(1, 100);
    }

    /** Artemis's browser reports the end if the client's own thread has not yet asked for more, as on a busy host. */
    @Test
    void aListIsCompleteAlthoughTheClientReturnsItsCreditsLate() throws Exception {
        fill(100, 20_000);
        ((ActiveMQConnectionFactory) broker.factory()).getServerLocator().addOutgoingInterceptor((packet, line) -> {
            if (packet.getType() == PacketImpl.SESS_FLOWTOKEN) {
                LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
            }
            return true;
        });

        assertThat(deployStopped("ORDERS", FAILS).browseMessages("BACKOUT", 1000)).hasSize(100);
        assertThat(search("ORDERS", "order-99;")).hasSize(1);
    }

    @Test
    void aSearchFindsNothingThatIsMasked(@TempDir Path directory) throws Exception {
        Sample.jms("payment", "", (session, producer) -> session.createTextMessage("Adams, 4111111111111111"))
                .sendTo(broker, BACKOUT);
        deployStopped("ORDERS", FAILS);
        assertThat(search("ORDERS", "4111111111111111")).hasSize(1);

        Path rules = Files.writeString(directory.resolve("privacy.txt"), "mask card-numbers\n");
        System.setProperty("backstop.privacy.file", rules.toString());
        try {
            assertThat(search("ORDERS", "4111111111111111")).isEmpty();
            assertThat(search("ORDERS", "Adams")).hasSize(1);
        } finally {
            System.clearProperty("backstop.privacy.file");
        }
    }

    @Test
    void anUnreadableMessageCostsOnlyItsOwnRow() throws Exception {
        Sample damaged = Sample.jms("damaged", "", (session, producer) -> {
            Message message = session.createMessage();
            Artemis.core(message).setType(org.apache.activemq.artemis.api.core.Message.MAP_TYPE);
            Artemis.core(message).writeBodyBufferBytes(new byte[] {1, 0, 0, 0, 9, 0, 0, 0, 2, 'a', 0, 99});
            return message;
        });
        Sample foreign = Sample.text("foreign", message -> Artemis.core(message).setType((byte) 42));
        send(BACKOUT, List.of(Sample.text("before"), damaged, foreign, Sample.text("after")));
        deployStopped("ORDERS", FAILS);

        List<ScannedMessage> rows = scan("ORDERS", new ContentFilter("", "", "about", true));
        assertThat(rows).extracting(ScannedMessage::matches).containsExactly(true, false, false, true);
        assertThat(rows).extracting(ScannedMessage::unsearched).containsExactly(false, true, true, false);
        assertThat(rows).extracting(ScannedMessage::name).doesNotHaveDuplicates();
    }
}
