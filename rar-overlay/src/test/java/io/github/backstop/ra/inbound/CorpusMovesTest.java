// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenMessage;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.corpus.Body;
import io.github.backstop.testing.corpus.Corpus;
import io.github.backstop.testing.corpus.Order;
import io.github.backstop.testing.corpus.Orders;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves and put-backs of realistic messages take the right ones, and change no byte of a body. */
@Tag("client")
class CorpusMovesTest extends IbmSite {
    private final Corpus corpus = Corpus.of(7, 24, "Q1");
    private final List<Order> good = corpus.orders().stream().filter(order -> order.number() % 3 == 0).toList();
    private final List<Order> bad = corpus.orders().stream().filter(order -> !good.contains(order)).toList();
    private final List<Order> processed = new CopyOnWriteArrayList<>();
    private final Map<Order, Integer> deliveries = new ConcurrentHashMap<>();

    @Test
    void thePortMovesTheBadOrdersAndListsTheirOrigin() throws Exception {
        ListenerPortMXBean port = moveAll("BACKSTOP");

        assertThat(port.browseMessages("BACKOUT", 100)).extracting(OpenMessage::getOrigin).hasSameSizeAs(bad)
                .filteredOn("Q1"::equals)
                .hasSameSizeAs(bad.stream().filter(order -> order.form().hasProperties()).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"IBM", "AUTO"})
    @Tag("adapter")
    void soDoTheOtherEngines(String engine) throws Exception {
        moveAll(engine);
    }

    /** Before its third delivery, each order is put back, or IBM's client would move it. */
    @Test
    @Tag("slow")
    void aPutBackOrderReachesTheBeanUnchanged() throws Exception {
        queues("BOTHRESH(2)");
        put();
        ListenerPortMXBean port = site.start(PORT, TestBean.transacted("bean", (message, transaction) -> {
            Order order = corpus.withDocument(Body.read(message));
            if (deliveries.merge(order, 1, Integer::sum) < 3 && bad.contains(order)) {
                throw new IllegalStateException(order.exceptionText());
            }
            processed.add(order);
        }), spec -> {
            spec.setMaximumRetries("-1");
            spec.setRetryFor("900");
            spec.setRedeliveryDelay("1");
        });

        await().until(() -> port.getCommitted() == corpus.orders().size());

        assertThat(processed).containsExactlyInAnyOrderElementsOf(corpus.orders());
        assertThat(site.depth("Q1") + site.depth("BOQ")).isZero();
    }

    private ListenerPortMXBean moveAll(String engine) throws Exception {
        queues("BOTHRESH(2)");
        put();
        ListenerPortMXBean port = site.start(PORT, TestBean.transacted("bean", (message, transaction) -> {
            Order order = corpus.withDocument(Body.read(message));
            if (bad.contains(order)) {
                throw new IllegalStateException(order.exceptionText());
            }
            processed.add(order);
        }), spec -> {
            spec.setEngine(engine);
            spec.setMaximumRetries("-1");
        });

        site.awaitEmpty("Q1");

        assertThat(processed).containsExactlyInAnyOrderElementsOf(good);
        assertThat(site.queue("BOQ").browse()).extracting(message -> corpus.withBody(message.data()))
                .containsExactlyInAnyOrderElementsOf(bad);
        return port;
    }

    private void put() throws MQException {
        MQQueueManager connection = new MqConnector(
                Map.of("connectionNameList", "127.0.0.1(" + site.queueManager().port() + ")")).baseConnection();
        Orders.put(connection, "Q1", corpus.orders());
        connection.disconnect();
    }
}
